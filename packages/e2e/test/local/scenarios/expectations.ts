import type { Expectations } from '../../../src/index.js'
import { FIRST_ACK_MS } from './budgets.js'
import { WRITERS } from './fixture.js'

/** A master that answers to the end is replaced: nothing is lost or left open, and writes wait for a moment at most. */
export const LEFT_IN_TIME: Expectations = {
  switches: 1,
  maxLost: 0,
  maxGapMs: FIRST_ACK_MS,
  maxFirstAckMs: FIRST_ACK_MS,
  maxStaleAckMs: 0,
  // What was in flight when writes began to wait has been answered before the connection is given up.
  maxUncertain: 0,
  executedOnce: true,
}

/** A master dies, and its successor is there after so many milliseconds. */
export const died = (successorAfterMs: number): Expectations => ({
  switches: 1,
  // Redis writes its replies and what it replicates in the same turn of its loop: what it had acknowledged when it died
  // but not passed on is of that one turn, in which each writer has one write.
  maxLost: WRITERS,
  // What was in flight may have been executed or not, and is not sent again.
  maxUncertain: WRITERS,
  executedOnce: true,
  maxGapMs: successorAfterMs + FIRST_ACK_MS,
  maxFirstAckMs: FIRST_ACK_MS,
  maxStaleAckMs: 0,
})
