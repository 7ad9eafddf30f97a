import { HarnessError } from '../../../base/errors.js'
import { until } from '../../../base/wait.js'
import type { KillSignal } from '../../cluster.js'
import { type KindContext, recordFaultEvent } from '../context.js'
import { onNode, processesOn } from '../kubernetes-node.js'
import type { KindNode } from '../node.js'

/** What a server's own process is called. */
const SERVER = /^(redis|valkey)-(server|sentinel)/

const placeOf = (node: KindNode): { readonly on: string; readonly container: string } => {
  const { kubernetesNode: on, containerId: container } = node
  if (on !== undefined && container !== undefined) return { on, container }
  throw new HarnessError('NODE_STATE', `${node.name} has no running container.`)
}

/** The process of a server, seen from the node that it runs on. */
const serverProcess = async (node: KindNode): Promise<number> => {
  const { on, container } = placeOf(node)
  const processes = await processesOn(on, container)
  const server = processes.find(({ program }) => SERVER.test(program))
  if (server) return server.pid
  const there = processes.map(({ program }) => program).join(', ') || 'nothing'
  throw new HarnessError('NODE_STATE', `${node.name} has no running server process (${there}).`)
}

/** Sends a signal to a server's process, from outside its container: nothing in it can keep it from arriving. */
const signal = async (node: KindNode, pid: number, name: string): Promise<void> => {
  await onNode(placeOf(node).on, 'kill -s "$2" "$1"', String(pid), name.replace(/^SIG/, ''))
}

// A short-lived child of the start script may have exited since it was listed.
const KILL_ALL = 'kill -s KILL "$@" 2>/dev/null; true'

const untilGone = async (node: KindNode, on: string, pid: number): Promise<void> => {
  const gone = async () => (await onNode(on, '[ -d "/proc/$1" ] || echo gone', String(pid))).trim() || undefined
  await until(gone, { timeoutMs: 60_000, everyMs: 50, what: `the process of ${node.name} to exit` })
}

/** Ends a server's process and waits until it is gone. The kubelet starts its container again. */
export const killServer = async (context: KindContext, node: KindNode, name: KillSignal): Promise<void> => {
  const { on } = placeOf(node)
  const pid = await serverProcess(node)
  context.events.record({ kind: 'fault', at: performance.now(), action: 'kill', node: node.name, signal: name })
  await signal(node, pid, name)
  await untilGone(node, on, pid)
}

/** Kills every process of a server's container. The server comes last, so that no script can report its death. */
export const killContainer = async (context: KindContext, node: KindNode): Promise<void> => {
  const { on, container } = placeOf(node)
  const server = await serverProcess(node)
  const others = (await processesOn(on, container)).map(({ pid }) => pid).filter((pid) => pid !== server)
  context.events.record({ kind: 'fault', at: performance.now(), action: 'kill', node: node.name, signal: 'SIGKILL' })
  await onNode(on, KILL_ALL, ...[...others, server].map(String))
  await untilGone(node, on, server)
}

// A process that was killed in the meantime needs no thaw; every other failure is one.
const THAW = '[ ! -d "/proc/$1" ] || kill -s CONT "$1"'

/** What is remembered of the frozen processes of a server: another one each time it was started again in between. */
const pausesOf = (node: KindNode): string => `pause ${node.name} `

/** Freezes a server's process. */
export const pauseServer = async (context: KindContext, node: KindNode): Promise<void> => {
  const { on } = placeOf(node)
  const pid = await serverProcess(node)
  recordFaultEvent(context, 'pause', node.name)
  await signal(node, pid, 'SIGSTOP')
  node.paused(true)
  context.undo.add(`${pausesOf(node)}${pid}`, async () => {
    await onNode(on, THAW, String(pid))
    node.paused(false)
  })
}

/** Thaws it. */
export const resumeServer = async (context: KindContext, node: KindNode): Promise<void> => {
  recordFaultEvent(context, 'resume', node.name)
  await context.undo.undoAll(pausesOf(node))
}
