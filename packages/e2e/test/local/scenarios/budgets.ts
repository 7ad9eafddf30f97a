import { AFTER_DEATH_MS, DOWN_AFTER_MS, NOISE_MS } from '../../../src/suites/scenarios/catalogue/budgets.js'

export * from '../../../src/suites/scenarios/catalogue/budgets.js'

/** From the request for a planned failover to the announcement: nobody has to notice anything. */
export const AFTER_REQUEST_MS: number = AFTER_DEATH_MS - DOWN_AFTER_MS

/** From the moment that a sentinel falls silent to the client's knowing it: the pause between two pings, and the limit. */
export const LINK_LOST_MS: number = 1_000 + 3_000 + NOISE_MS
