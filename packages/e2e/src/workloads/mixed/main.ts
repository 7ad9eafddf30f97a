import { readLines } from '../../base/json-lines.js'
import { reportStatus } from '../../processes/workload-process.js'
import type { WorkloadRequest, WorkloadSettings } from './protocol.js'
import { serveWorkload } from './serve.js'

const handle = serveWorkload(JSON.parse(process.argv[2] ?? '') as WorkloadSettings, (status) => {
  reportStatus(status)
  // From here on nothing of this program keeps the process alive.
  if (status === 'closed') process.stdin.destroy()
})

readLines(process.stdin, (request) => void handle(request as WorkloadRequest))
