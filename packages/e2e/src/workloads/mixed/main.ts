import { readLines } from '../../base/json-lines.js'
import { reportStatus } from '../../processes/workload-process.js'
import { HistoryFile } from '../../recording/history-file.js'
import { reportUnhandled } from './client-events.js'
import type { WorkloadRequest, WorkloadSettings } from './protocol.js'
import { compute } from './workers/load.js'
import { MixedWorkload } from './workload.js'

const settings = JSON.parse(process.argv[2] ?? '') as WorkloadSettings
const history = new HistoryFile(settings.history)
const write = history.write.bind(history)

let workload: MixedWorkload | undefined

const handle = async (request: WorkloadRequest): Promise<void> => {
  switch (request.type) {
    case 'start':
      workload = new MixedWorkload(settings.options, write)
      await workload.started()
      return reportStatus('started')
    case 'block':
      return compute(request.ms)
    case 'load':
      return workload?.load(request.load)
    case 'switchover':
      await workload?.switchover(request)
      return reportStatus('switched')
    case 'stop':
      await workload?.close()
      history.close()
      reportStatus('closed')
      // From here on nothing of this program keeps the process alive.
      return void process.stdin.destroy()
    default:
      request satisfies never
  }
}

reportUnhandled(write)
readLines(process.stdin, (request) => void handle(request as WorkloadRequest))
