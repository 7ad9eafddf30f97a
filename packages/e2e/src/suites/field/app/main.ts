import './timers.js'
import { join } from 'node:path'
import { readLines } from '../../../base/json-lines.js'
import { reportStatus } from '../../../processes/workload-process.js'
import { HistoryFile } from '../../../recording/history-file.js'
import { reportUnhandled } from '../../../workloads/mixed/client-events.js'
import type { Observation } from '../record.js'
import { Application } from './application.js'
import { Monitor } from './monitor.js'
import type { AppRequest, AppSettings } from './protocol.js'

const settings = JSON.parse(process.argv[2] ?? '') as AppSettings
const history = new HistoryFile(join(settings.folder, 'history.jsonl'))
const observations = new HistoryFile<Observation>(join(settings.folder, 'observations.jsonl'))
const write = history.write.bind(history)

const monitor = new Monitor((observation) => {
  observations.write(observation)
  // The explorer's judge allows for stalls.
  if (observation.kind === 'stall') write(observation)
})
const application = new Application(settings, monitor, write)
// This comes after the clients are created, so that an invalid option ends the process with its message.
reportUnhandled(write)
reportStatus('started')

const handle = async ({ type }: AppRequest): Promise<void> => {
  if (type === 'measure') return monitor.measure()
  if (type === 'large-value') return application.moveLargeValue()
  await application.close()
  history.close()
  observations.close()
  reportStatus('closed')
  process.stdin.destroy()
}

readLines(process.stdin, (request) => void handle(request as AppRequest))
