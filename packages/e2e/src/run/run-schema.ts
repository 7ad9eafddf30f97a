import type { Expectations } from '../checks/judge.js'
import { arrayOf, boolean, exactly, including, number, oneOf, optional, type Schema, string } from '../schema.js'

const limit = optional(number)

/** Users edit these to judge a run again by other limits. A misspelt limit would not be checked. */
const EXPECTED = exactly<Expectations>({
  maxLost: limit,
  maxGapMs: limit,
  maxFirstAckMs: limit,
  maxStaleAckMs: limit,
  maxUncertain: limit,
  switches: limit,
  promoted: optional(string),
  executedOnce: optional(boolean),
  maxStaleReads: limit,
  maxDeafMs: limit,
  maxIdleMs: limit,
  maxTwoMastersMs: limit,
  maxReplicaLagMs: limit,
  maxMoreConnections: limit,
  minAcknowledgedBefore: limit,
})

const SERVERS = arrayOf(including({ name: string }))

/** The `run.json` of a scenario. */
export const RUN: Schema = including({
  scenario: string,
  title: string,
  driver: oneOf('local', 'kind'),
  client: string,
  date: string,
  nodes: SERVERS,
  sentinels: SERVERS,
  expected: EXPECTED,
  startedAt: number,
  stoppedAt: number,
})

/** A line of its `history.jsonl`. */
export const HISTORY_LINE: Schema = including({ kind: oneOf('write', 'read', 'message', 'job', 'state') })

/** Its `final.json`. */
export const FINAL: Schema = including({ master: string, survivors: arrayOf(string), byNode: including({}) })
