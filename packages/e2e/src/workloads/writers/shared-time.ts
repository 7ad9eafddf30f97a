import { monotonicNow } from '../../base/clock.js'
import type { History, Job, Message } from './history.js'

/** The same history in the time that all processes of a machine share, to the microsecond. */
export const inSharedTime = ({ startedAt, stoppedAt, ops, reads, messages, jobs, states }: History): History => {
  const offset = monotonicNow() - performance.now()
  const shifted = (at: number): number => Math.round((at + offset) * 1_000) / 1_000
  const shift = <T extends { readonly tInvoke: number; readonly tDone: number }>(one: T): T => ({
    ...one,
    tInvoke: shifted(one.tInvoke),
    tDone: shifted(one.tDone),
  })
  const shiftMessage = ({ at, heardAt }: Message): Message => ({
    at: shifted(at),
    ...(heardAt === undefined ? {} : { heardAt: shifted(heardAt) }),
  })
  const shiftJob = ({ at, takenAt, takenAgainAt }: Job): Job => ({
    at: shifted(at),
    ...(takenAt === undefined ? {} : { takenAt: shifted(takenAt) }),
    ...(takenAgainAt === undefined ? {} : { takenAgainAt: shifted(takenAgainAt) }),
  })
  return {
    startedAt: shifted(startedAt),
    stoppedAt: shifted(stoppedAt),
    ops: ops.map(shift),
    ...(reads ? { reads: reads.map(shift) } : {}),
    ...(messages ? { messages: messages.map(shiftMessage) } : {}),
    ...(jobs ? { jobs: jobs.map(shiftJob) } : {}),
    ...(states ? { states: states.map(({ at, state }) => ({ at: shifted(at), state })) } : {}),
  }
}
