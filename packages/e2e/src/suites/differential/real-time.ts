import { on } from 'node:events'
import { setImmediate as nextTurn } from 'node:timers/promises'
import { Worker } from 'node:worker_threads'
import { startLocal } from '../../clusters/local/start.js'
import { compile, hasFaults, type Mode } from './draw.js'
import type { SwitchOver } from './operator.js'
import type { OperatorMessage } from './operator-main.js'
import { Comparison, type Runner } from './runner.js'
import { clusterOptions, REFERENCE_OPTIONS, serverOf } from './servers.js'

/**
 * The proxy shares the clients' event loop, and accepts one connection per turn. On a busy machine, clients that gave up
 * after the default second would dial faster than it accepts.
 */
const PATIENT_TIMING = { roleTimeoutMs: 10_000, discoveryTimeoutMs: 30_000 }

/** A client that has stalled reads its sockets for a few turns of the event loop before it sends. */
const TURNS_TO_SEND = 6

const switchOverIn =
  (operator: Worker): SwitchOver =>
  async (address, reach) => {
    const messages = on(operator, 'message') as AsyncIterable<[OperatorMessage]>
    operator.postMessage(address)
    for await (const [message] of messages) {
      if ('error' in message) return message.error
      reach(message.moment)
      if (message.moment !== 'stopping') continue
      for (let turn = 0; turn < TURNS_TO_SEND; turn++) await nextTurn()
      Atomics.store(message.resume, 0, 1)
      Atomics.notify(message.resume, 0)
    }
    return undefined
  }

/** Starts a cluster whose master is replaced again and again, and a reference server that stays. */
export const startRealTime = async (mode: Mode, hasHooks: boolean, signal: AbortSignal): Promise<Runner> => {
  const reference = await startLocal(REFERENCE_OPTIONS)
  try {
    const { title, version } = await serverOf(reference)
    const cluster = await startLocal(clusterOptions(mode, hasHooks))
    // Only this mode has to show paused commands. On a busy machine, a paused command can outlast the client's wait for the old master.
    const workerData = { awaitsPrograms: mode === 'default' }
    const operator = new Worker(new URL('./operator-main.js', import.meta.url), { workerData })
    let programs = 0
    const compileNext: Runner['compile'] = (drawn) => compile(drawn, `p${++programs}:`, version)
    const comparison = new Comparison({
      cluster,
      reference: async () => reference,
      version,
      compile: compileNext,
      switchOver: switchOverIn(operator),
      signal,
      ...(hasFaults(mode) && { clientOptions: { timing: PATIENT_TIMING } }),
    })
    return {
      server: title,
      shrinking: { candidates: 40, atOnce: 40 },
      compile: compileNext,
      run: (kind, draws) => comparison.run(kind, draws),
      async [Symbol.asyncDispose]() {
        await Promise.all([operator.terminate(), cluster.close(), reference.close()])
      },
    }
  } catch (error) {
    await reference.close()
    throw error
  }
}
