import { once } from 'node:events'
import { type AddressInfo, connect, createServer, type Socket } from 'node:net'
import { monotonicNow } from '@switchmaster/e2e/internal'
import { startAlarm } from '../measuring/alarm.js'
import type { Address } from '../setup/cluster.js'

export interface DelayRelay extends Address, Disposable {}

interface Delivery {
  readonly dueAt: number
  readonly deliver: () => void
}

/**
 * Starts a TCP relay that delays both directions. The harness' `delay()` uses `setTimeout`, which turns 1 ms into anything
 * up to 2 ms, and delivers in bursts.
 */
export const startDelayRelay = async ({ host, port }: Address, delayMs: number): Promise<DelayRelay> => {
  const alarm = await startAlarm()
  const sockets = new Set<Socket>()
  // All connections share one queue, which the constant delay keeps in order.
  const queue: Delivery[] = []
  const drain = async (): Promise<void> => {
    for (let next = queue[0]; next; next = queue[0]) {
      await alarm.until(next.dueAt)
      next.deliver()
      queue.shift()
    }
  }
  const later = (deliver: () => void): void => {
    if (queue.push({ dueAt: monotonicNow() + delayMs, deliver }) === 1) void drain()
  }
  const forward = (from: Socket, to: Socket): void => {
    sockets.add(from)
    from.on('data', (chunk) => later(() => to.write(chunk)))
    from.on('error', () => from.destroy())
    from.on('close', () => {
      sockets.delete(from)
      later(() => to.end())
    })
  }
  const server = createServer({ noDelay: true }, (near) => {
    const far = connect({ host, port, noDelay: true })
    forward(near, far)
    forward(far, near)
  })
  await once(server.listen(0, host), 'listening')
  return {
    host,
    port: (server.address() as AddressInfo).port,
    [Symbol.dispose]() {
      server.close()
      for (const socket of sockets) socket.destroy()
      alarm[Symbol.dispose]()
    },
  }
}
