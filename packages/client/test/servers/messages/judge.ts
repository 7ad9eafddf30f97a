import type { WaitReason } from '../../../src/base/wait-reason.js'
import type { Fault } from './faults.js'
import { FAILED, type Observation, REPAIR, WRITTEN } from './observe.js'

const WORDS: Partial<Record<WaitReason, RegExp>> = {
  sentinels: /waiting for (a majority of )?the sentinels/,
  connection: /waiting for a connection to 127\./,
  failover: /waiting for a failover/,
  lease: /waiting for the write lease/,
  replicas: /waiting for replicas/,
  refusal: /waiting for 127\.\S+ to accept writes/,
  reply: /waiting for a reply from 127\./,
}

const isWaiting = (line: string): boolean => line.includes('writes are waiting')
const isResumed = (line: string): boolean => line.includes('writes resumed')
const isAllHeard = (line: string): boolean => line.includes('all sentinels again')

/** Returns the names of the reports that differ from what the fault has really done. */
export const untruths = (fault: Fault, seen: Observation): string[] => {
  const { waitsFor, detail = /./, passing = [], rejects, unheard = 0, isUnhealthy = false, failsOver = false } = fault
  const { timeline, error, during, after, status } = seen
  const beforeRepair = timeline.slice(0, timeline.indexOf(REPAIR))
  const namesCause = (text = '') => waitsFor !== undefined && WORDS[waitsFor]?.test(text) && detail.test(text)
  const isPassing = (line: string) => passing.some((reason) => WORDS[reason]?.test(line))
  const nextResult = (index: number) => timeline.slice(index).find((entry) => entry === WRITTEN || entry === FAILED)
  const checks = {
    error:
      waitsFor && !rejects
        ? error?.message === 'Command timed out' && error.waitingFor === waitsFor && namesCause(error.cause?.message)
        : (rejects?.test(String(error)) ?? error === undefined),
    stats: waitsFor ? during.waiting?.reason === waitsFor && namesCause(during.waiting.message) : !during.waiting,
    'stats after the repair': after.waiting === null,
    'one line with the cause': beforeRepair.filter((line) => namesCause(line)).length === (waitsFor ? 1 : 0),
    'no other cause': beforeRepair.filter(isWaiting).every((line) => namesCause(line) || isPassing(line)),
    'no early recovery': timeline.every((line, index) => !isResumed(line) || nextResult(index) === WRITTEN),
    recovery: timeline.findLastIndex(isResumed) >= timeline.findLastIndex(isWaiting),
    warning: !waitsFor || seen.warnings.some((line) => namesCause(line)),
    summary: !waitsFor || timeline.some((line) => isResumed(line) && namesCause(line)),
    failover: beforeRepair.some((line) => line.includes('master changed')) === failsOver,
    unheard: seen.unheard === unheard && during.sentinelsHeard === 3 - unheard,
    'no early return of sentinels': !beforeRepair.some(
      (line) => isAllHeard(line) || line.includes('majority restored'),
    ),
    'return of sentinels': timeline.filter(isAllHeard).length === Math.min(unheard, 1),
    'status --check': (status.exitCode !== 0) === isUnhealthy,
    'servers in status': status.down ? status.down.toSorted().join() === seen.down.toSorted().join() : unheard === 3,
  }
  return Object.entries(checks).flatMap(([name, holds]) => (holds ? [] : name))
}

export const describeObservation = ({ timeline, error, during, status }: Observation): string =>
  [
    ...timeline.filter((entry, index) => entry !== timeline[index - 1]),
    `${error} (${error?.cause})`,
    JSON.stringify({ waiting: during.waiting, status }),
  ].join('\n')
