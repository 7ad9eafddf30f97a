import { setTimeout as sleep } from 'node:timers/promises'
import { serveRpc } from '../../../dist/processes/rpc-server.js'

serveRpc({
  echo: (value, delayMs) => sleep(delayMs, value),
  fail: () => Promise.reject(new Error('planted')),
  crash: () => new Promise(() => process.stderr.write('last words', () => process.exit(3))),
})
