import { readLines } from '../../pod/lines.js'
import { reportStatus } from '../run/client-process.js'
import { HistoryFile } from './history-file.js'
import { Program } from './program.js'
import type { WorkloadSettings, WorkloadRequest } from './protocol.js'
import { reportUnhandled } from './reports.js'
import { compute } from './traffic/load.js'

const settings = JSON.parse(process.argv[2] ?? '') as WorkloadSettings
const history = new HistoryFile(settings.history)
const write = history.write.bind(history)

let program: Program | undefined

const handle = async (request: WorkloadRequest): Promise<void> => {
  switch (request.type) {
    case 'start':
      program = new Program(settings.options, write)
      await program.started()
      return reportStatus('started')
    case 'block':
      return compute(request.ms)
    case 'load':
      return program?.load(request.load)
    case 'switchover':
      await program?.switchover(request)
      return reportStatus('switched')
    case 'stop':
      await program?.close()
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
