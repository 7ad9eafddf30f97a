import { monotonicNow } from '../base/clock.js'
import { messageOf } from '../base/errors.js'
import { sleepOrAbort } from '../base/wait.js'
import type { ClientFaultContext, FaultContext, FaultEffect, FaultRecord } from './context.js'
import { type ClusterFault, describeFault, type Fault } from './fault.js'
import { lie } from './lies.js'
import { blackhole, cut, delay, reset } from './network.js'
import { waitUntilInSync } from './recovery.js'
import { crashLeader, failover, forgetMaster, resetSentinel, setSentinels } from './sentinels.js'
import { signalScripts, wrapHook } from './server-scripts.js'
import {
  begin,
  disconnect,
  failDisk,
  freeze,
  kill,
  killLeader,
  loseMachine,
  runEndlessScript,
  setConfig,
} from './servers.js'
import { switchover } from './switchover.js'
import { findTarget, NO_TARGET } from './targets.js'

const actOnCluster = async (context: FaultContext, fault: ClusterFault): Promise<FaultEffect> => {
  switch (fault.kind) {
    case 'failover':
      return failover(context, fault)
    case 'kill':
      return kill(context, fault)
    case 'kill-leader':
      return killLeader(context, fault)
    case 'kill-scripts':
    case 'freeze-scripts':
      return signalScripts(context, fault)
    case 'delay-hook':
    case 'repeat-hook':
      return wrapHook(context, fault)
    case 'freeze':
      return freeze(context, fault)
    case 'lose-machine':
      return loseMachine(context, fault)
    case 'cut':
      return cut(context, fault)
    case 'delay':
      return delay(context, fault)
    case 'reset':
      return reset(context, fault)
    case 'blackhole':
      return blackhole(context, fault)
    case 'set':
      return setConfig(context, fault)
    case 'fail-disk':
      return failDisk(context, fault)
    case 'disconnect':
      return disconnect(context, fault)
    case 'script':
      return runEndlessScript(context, fault)
    case 'reset-sentinel':
      return resetSentinel(context, fault)
    case 'set-sentinels':
      return setSentinels(context, fault)
    case 'crash-leader':
      return crashLeader(context)
    case 'rotate-password':
      if (context.passwords === undefined) return NO_TARGET
      await context.passwords.rotate(context.cluster)
      return { on: ['client'] }
    case 'raise': {
      const node = await findTarget(context.cluster, fault.target, context.over)
      if (node === undefined) return { on: [] }
      await context.cluster.command(node, 'REPLICAOF', 'NO', 'ONE')
      return { on: [node.name] }
    }
    default:
      return fault satisfies never
  }
}

const act = async (context: ClientFaultContext, fault: Fault): Promise<FaultEffect> => {
  switch (fault.kind) {
    case 'switchover':
      return switchover(context, fault)
    case 'block':
      context.client.send({ type: 'block', ms: fault.forMs })
      await sleepOrAbort(fault.forMs, context.over)
      return { on: ['client'] }
    case 'busy':
    case 'slow-script':
    case 'batch':
      context.client.send({ type: 'load', load: fault })
      return { on: ['client'], ...(fault.kind === 'slow-script' && { scriptMs: fault.forMs }) }
    case 'visit':
      return context.visitors?.run(fault, context.over) ?? NO_TARGET
    case 'settle':
      return waitUntilInSync(context)
    case 'begin':
      return begin(context, fault)
    case 'forget-master':
      return forgetMaster(context, fault)
    case 'lie':
      return lie(context, fault)
    default:
      return actOnCluster(context, fault)
  }
}

/** Does something and writes down when, and what came of it. */
export const recordFault = async (fault: string, act: () => Promise<FaultEffect>): Promise<FaultRecord> => {
  const at = monotonicNow()
  const effect = await act().catch((error): FaultEffect => ({ on: [], detail: messageOf(error) }))
  return { kind: 'played', at, until: monotonicNow(), fault, ...effect }
}

/**
 * Injects a fault and resolves once it is over. What cannot be done is told and is no failure: a sentinel that is down
 * already refuses a failover, a replica that has just become the master is none.
 */
export const injectFault = async (context: ClientFaultContext, fault: Fault): Promise<FaultRecord> => ({
  ...(await recordFault(describeFault(fault), () => act(context, fault))),
  type: fault.kind,
})

/** The same for what can be done under any client. */
export const injectClusterFault = (context: FaultContext, fault: ClusterFault): Promise<FaultRecord> =>
  recordFault(describeFault(fault), () => actOnCluster(context, fault))
