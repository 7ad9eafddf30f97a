import { type FieldEvidence, type Observation, type Period, ROLES, type Role, type Round } from '../record.js'

/** Returns what is wrong in one round, one line each. */
export type RoundCheck = (evidence: FieldEvidence, round: Round) => readonly string[]

/** The processes that use the client under test. */
export const TESTED: readonly Role[] = ROLES.filter((role) => role !== 'ioredis')

export const quietPartOf = ({ quietFrom, until }: Round): Period => ({ from: quietFrom, until })

/** The observations of one kind in a period. */
export const observedIn = <Kind extends Observation['kind']>(
  observations: readonly Observation[],
  kind: Kind,
  { from, until }: Period,
): readonly Extract<Observation, { kind: Kind }>[] =>
  observations.filter(
    (one): one is Extract<Observation, { kind: Kind }> => one.kind === kind && one.at >= from && one.at <= until,
  )

/** Counts equal texts, as in `2 × a, 1 × b`. */
export const tally = (texts: readonly string[]): string =>
  [...Map.groupBy(texts, (text) => text)].map(([text, { length }]) => `${length} × ${text}`).join(', ')
