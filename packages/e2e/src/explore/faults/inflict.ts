import { messageOf } from '../../errors.js'
import { monotonicNow } from '../../pod/monotonic.js'
import { type ClusterFault, describeFault, type Fault } from '../plan/fault.js'
import type { PlayedFault } from '../record.js'
import { disconnect } from './clients.js'
import { failDisk } from './disk.js'
import { last } from './lasting.js'
import { lie } from './lie.js'
import { blackhole, cut, delay, reset } from './links.js'
import { crashLeader, failover, forgetMaster, resetSentinel, setSentinels } from './sentinels.js'
import { signalScripts, wrapHook } from './server-scripts.js'
import { freeze, kill, killLeader } from './servers.js'
import { script, set } from './settings.js'
import { settle } from './settle.js'
import type { ClusterStage, Effect, Stage } from './stage.js'
import { switchover } from './switchover.js'
import { findTarget, NOBODY } from './targets.js'

const actOnCluster = async (stage: ClusterStage, fault: ClusterFault): Promise<Effect> => {
  switch (fault.kind) {
    case 'failover':
      return failover(stage, fault)
    case 'kill':
      return kill(stage, fault)
    case 'kill-leader':
      return killLeader(stage, fault)
    case 'kill-scripts':
    case 'freeze-scripts':
      return signalScripts(stage, fault)
    case 'delay-hook':
    case 'repeat-hook':
      return wrapHook(stage, fault)
    case 'freeze':
      return freeze(stage, fault)
    case 'cut':
      return cut(stage, fault)
    case 'delay':
      return delay(stage, fault)
    case 'reset':
      return reset(stage, fault)
    case 'blackhole':
      return blackhole(stage, fault)
    case 'set':
      return set(stage, fault)
    case 'fail-disk':
      return failDisk(stage, fault)
    case 'disconnect':
      return disconnect(stage, fault)
    case 'script':
      return script(stage, fault)
    case 'reset-sentinel':
      return resetSentinel(stage, fault)
    case 'set-sentinels':
      return setSentinels(stage, fault)
    case 'crash-leader':
      return crashLeader(stage)
    case 'rotate-password':
      if (stage.passwords === undefined) return NOBODY
      await stage.passwords.rotate(stage.cluster)
      return { on: ['client'] }
    case 'raise': {
      const node = await findTarget(stage.cluster, fault.target, stage.over)
      if (node === undefined) return { on: [] }
      await stage.cluster.command(node, 'REPLICAOF', 'NO', 'ONE')
      return { on: [node.name] }
    }
    default:
      return fault satisfies never
  }
}

const act = async (stage: Stage, fault: Fault): Promise<Effect> => {
  switch (fault.kind) {
    case 'switchover':
      return switchover(stage, fault)
    case 'block':
      stage.client.send({ type: 'block', ms: fault.forMs })
      await last(fault.forMs, stage.over)
      return { on: ['client'] }
    case 'busy':
    case 'slow-script':
    case 'batch':
      stage.client.send({ type: 'load', load: fault })
      return { on: ['client'] }
    case 'settle':
      return settle(stage)
    case 'forget-master':
      return forgetMaster(stage, fault)
    case 'lie':
      return lie(stage, fault)
    default:
      return actOnCluster(stage, fault)
  }
}

/** Does something and writes down when, and what came of it. */
export const played = async (fault: string, act: () => Promise<Effect>): Promise<PlayedFault> => {
  const at = monotonicNow()
  const effect = await act().catch((error): Effect => ({ on: [], detail: messageOf(error) }))
  return { kind: 'played', at, until: monotonicNow(), fault, ...effect }
}

/**
 * Inflicts a fault and resolves once it is over. What cannot be done is told and is no failure: a sentinel that is down
 * already refuses a failover, a replica that has just become the master is none.
 */
export const inflict = async (stage: Stage, fault: Fault): Promise<PlayedFault> => ({
  ...(await played(describeFault(fault), () => act(stage, fault))),
  type: fault.kind,
})

/** The same for what can be done under any client. */
export const inflictOnCluster = (stage: ClusterStage, fault: ClusterFault): Promise<PlayedFault> =>
  played(describeFault(fault), () => actOnCluster(stage, fault))
