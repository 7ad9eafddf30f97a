import { Agent, get } from 'node:http'
import { serveRpc } from '@switchmaster/e2e/internal/child'
import { callInLoop, type LoadSample } from '../measuring/closed-loop.js'
import type { Address } from '../setup/cluster.js'

export type HttpApi = {
  run(service: Address, inFlight: number, durationMs: number): Promise<LoadSample>
}

const agent = new Agent({ keepAlive: true })

const request = (service: Address, key: string): Promise<unknown> =>
  new Promise((resolve, reject) => {
    get({ ...service, path: `/${key}`, agent }, (response) => response.resume().on('end', resolve)).on('error', reject)
  })

serveRpc({
  run: (service, inFlight, durationMs) => callInLoop((key) => request(service, key), inFlight, durationMs),
} satisfies HttpApi)
