import crypto from 'node:crypto'
import diagnostics, { type ChannelListener } from 'node:diagnostics_channel'
import fs from 'node:fs'
import { syncBuiltinESMExports } from 'node:module'
import net from 'node:net'
import timers, { type TimerOptions } from 'node:timers'
import timerPromises from 'node:timers/promises'
import { moduleLoader } from '../../../base/client-library.js'
import type { Address } from '../../local/config.js'
import { sourceAddress } from '../../local/network/source-address.js'
import { HOST } from '../network/network.js'
import { EPOCH_MS } from '../scheduler.js'
import { SimulatedProcess } from './process.js'
import { SimulatedSocket, SimulatedTcpServer } from './socket.js'
import { SimulatedTimer, timerPromise } from './timers.js'

type Replacement = (current: SimulatedProcess, ...args: never[]) => unknown
type Callback = (...args: unknown[]) => void

/** Replaces methods for simulated processes. Other callers get the real ones. */
const replace = (owner: object, replacements: Readonly<Record<string, Replacement>>): void => {
  for (const [name, replacement] of Object.entries(replacements)) {
    const real = Reflect.get(owner, name)
    if (real === undefined) continue
    const method = (...args: never[]): unknown => {
      const { current } = SimulatedProcess
      return current ? replacement(current, ...args) : Reflect.apply(real, owner, args)
    }
    // The client takes a function with another name for a test's fake timer.
    Reflect.set(owner, name, Object.defineProperty(method, 'name', { value: name }))
  }
}

const replaceValue = (owner: object, name: string, replacement: Replacement): void => {
  const real = Reflect.get(owner, name)
  const get = (): unknown => (SimulatedProcess.current ? replacement(SimulatedProcess.current) : real)
  Object.defineProperty(owner, name, { get })
}

const clear: Replacement = (_, timer?: SimulatedTimer) => timer?.close()

const TIMERS: Readonly<Record<string, Replacement>> = {
  setTimeout: (current, callback: Callback, ms: number, ...args) =>
    new SimulatedTimer(current, 'timeout', () => callback(...args), ms),
  setInterval: (current, callback: Callback, ms: number, ...args) =>
    new SimulatedTimer(current, 'interval', () => callback(...args), ms),
  setImmediate: (current, callback: Callback, ...args) =>
    new SimulatedTimer(current, 'immediate', () => callback(...args)),
  clearTimeout: clear,
  clearInterval: clear,
  clearImmediate: clear,
}

const replaceTime = (): void => {
  replace(globalThis, TIMERS)
  replace(timers, TIMERS)
  replace(timerPromises, {
    setTimeout: (current, ms: number, value, options?: TimerOptions) =>
      timerPromise(current, 'timeout', ms, value, options),
    setImmediate: (current, value, options?: TimerOptions) => timerPromise(current, 'immediate', 0, value, options),
    async *setInterval(current, ms: number, value: unknown, options?: TimerOptions) {
      while (true) yield timerPromise(current, 'timeout', ms, value, options)
    },
  })
  replace(AbortSignal, {
    timeout: (current, ms: number) => {
      const controller = new AbortController()
      const abort = (): void => controller.abort(new DOMException('The operation timed out', 'TimeoutError'))
      new SimulatedTimer(current, 'timeout', abort, ms).unref()
      return controller.signal
    },
  })
  replace(performance, { now: (current) => current.readClock() })
  replaceValue(performance, 'nodeTiming', ({ idleMs }) => ({ idleTime: idleMs }))
  replace(Date, { now: (current) => EPOCH_MS + Math.floor(current.readClock()) })
  replace(process.hrtime, { bigint: (current) => BigInt(Math.round(current.readClock() * 1e6)) })
  const cpuUsage: Replacement = ({ world, idleMs }) => ({ user: (world.scheduler.now - idleMs) * 1000, system: 0 })
  replace(process, { cpuUsage, threadCpuUsage: cpuUsage })
}

const replaceChance = (): void => {
  replace(Math, { random: ({ random }) => random.next() })
  replace(crypto, {
    randomUUID: ({ random }) =>
      'xxxxxxxx-xxxx-4xxx-8xxx-xxxxxxxxxxxx'.replace(/x/g, () => random.between(0, 15).toString(16)),
  })
  // No run may depend on when the garbage collector runs.
  class StrongRef {
    readonly deref: () => object
    constructor(target: object) {
      this.deref = () => target
    }
  }
  replaceValue(globalThis, 'WeakRef', () => StrongRef)
}

const replaceInputAndOutput = (): void => {
  const connect: Replacement = (current, target: Address | number, host: string = HOST) => {
    const address =
      typeof target === 'number' ? { host, port: target } : { host: target.host, port: Number(target.port) }
    return new SimulatedSocket(current, current.world.network.dial(sourceAddress() ?? current.host, address), address)
  }
  replace(net, { connect, createConnection: connect, createServer: (current) => new SimulatedTcpServer(current) })
  // The thread pool would finish these at a virtual time that depends on the machine.
  for (const name of ['readFile', 'writeFile', 'mkdir', 'rm'] as const)
    replace(fs.promises, { [name]: async (_, ...args) => Reflect.apply(fs[`${name}Sync`], fs, args) })
}

/** A process hears only what it has published itself. */
const replaceDiagnostics = (): void => {
  const filters = new WeakMap<ChannelListener, ChannelListener>()
  replace(diagnostics, {
    subscribe: (current, name: string, listener: ChannelListener) => {
      const filter: ChannelListener =
        filters.get(listener) ?? ((...args) => void (SimulatedProcess.current === current && listener(...args)))
      filters.set(listener, filter)
      diagnostics.channel(name).subscribe(filter)
      current.world.cleanups.push(() => {
        diagnostics.channel(name).unsubscribe(filter)
        filters.delete(listener)
      })
    },
    unsubscribe: (_, name: string, listener: ChannelListener) =>
      diagnostics.channel(name).unsubscribe(filters.get(listener) ?? listener),
  })
}

let isInstalled = false

/** Gives simulated processes their own time, random numbers, sockets, environment and client. It cannot be undone. */
export const installGlobals = (): void => {
  if (isInstalled) return
  isInstalled = true
  replaceTime()
  replaceChance()
  replaceInputAndOutput()
  replaceValue(process, 'env', ({ env }) => env)
  replace(process, { getActiveResourcesInfo: ({ resources }) => [...resources.values()] })
  replace(moduleLoader, { require: (current, file: string) => current.require(file) })
  replaceDiagnostics()
  syncBuiltinESMExports()
}
