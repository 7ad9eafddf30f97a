import type { WorkloadStatus } from '../../processes/workload-process.js'
import { HistoryFile } from '../../recording/history-file.js'
import { reportUnhandled } from './client-events.js'
import type { WorkloadRequest, WorkloadSettings } from './protocol.js'
import { compute } from './workers/load.js'
import { MixedWorkload } from './workload.js'

/** Prepares the workload in the current process, real or simulated. Returns the function that handles the runner's requests. */
export const serveWorkload = (
  settings: WorkloadSettings,
  reportStatus: (status: WorkloadStatus) => void,
): ((request: WorkloadRequest) => Promise<void>) => {
  const history = new HistoryFile(settings.history)
  const write = history.write.bind(history)
  let workload: MixedWorkload | undefined
  const endUnhandled = reportUnhandled(write)
  return async (request) => {
    switch (request.type) {
      case 'start':
        workload = new MixedWorkload(settings, write)
        await workload.started()
        return reportStatus('started')
      case 'rush':
        return workload?.pace.rush(request.ms)
      case 'block':
        return compute(request.ms)
      case 'load':
        return workload?.load(request.load)
      case 'switchover':
        await workload?.switchover(request)
        return reportStatus('switched')
      case 'stop':
        await workload?.close(request.abruptly)
        // Simulated processes share these listeners, so the one that stays would take them for a leak.
        if (request.abruptly) endUnhandled()
        history.close()
        return reportStatus('closed')
      default:
        request satisfies never
    }
  }
}
