/**
 * How long a server may be silent before a sentinel takes it for down: what all times of a failover depend on. A sentinel
 * tries a lost link again after a second, and that to a new master is such a one: with less than this it can take the new
 * master for down before it has asked it, and replace it as well.
 */
export const DOWN_AFTER_MS: number = 1_500

/** The sentinels' `failover-timeout`: a second election begins two of them after the first. */
export const FAILOVER_TIMEOUT_MS: number = 5_000

/** What a machine with two cores can keep this process, or seven servers, waiting beyond what is counted for. */
export const NOISE_MS: number = 500

/** Sentinels ping once a second, or more often where down-after is shorter. */
export const PING_PERIOD_MS: number = Math.min(DOWN_AFTER_MS, 1_000)

/** During a failover the leader asks its candidate for INFO once a second: so late can it see the promotion. */
export const INFO_PERIOD_MS: number = 1_000

/** While all is well the sentinels ask for INFO every ten seconds: by then they know what a server is set to. */
export const LEARNT_MS: number = 10_000 + NOISE_MS

/** The longest pause between two looks of a sentinel. */
export const TICK_MS: number = 100

/** The steps of a failover that each take a tick: agree, elect, select, promote, look. */
const STEPS_MS = 5 * TICK_MS

/** From the death of a master to the announcement of the new one. Down-after runs from the first ping in vain, at once. */
export const AFTER_DEATH_MS: number = DOWN_AFTER_MS + STEPS_MS + INFO_PERIOD_MS + NOISE_MS

/** The same for a master that freezes: the ping that it does not answer may come a whole period later. */
export const AFTER_FREEZE_MS: number = AFTER_DEATH_MS + PING_PERIOD_MS

/**
 * From the moment that the sentinels reach the master before the last change again to its being a replica: they let eight
 * seconds pass, and ask it for INFO every ten.
 */
export const DEMOTED_MS: number = 14_000

/** How often the votes were split: each costs two failover-timeouts, and a second that is left to chance. */
export const AFTER_SPLIT_VOTE_MS: number = 2 * FAILOVER_TIMEOUT_MS + 1_000

/** From the announcement to the first acknowledgement by the new master: a question, a connection, a write. */
export const FIRST_ACK_MS: number = 100 + NOISE_MS

/** The longest pause of the client between two attempts to reach a sentinel that was away, and the attempt itself. */
export const LINK_BACK_MS: number = 5_000 + NOISE_MS

/**
 * From the moment that a master hears no replica to the last write it takes with min-replicas-max-lag 1: the lag is
 * counted in whole seconds, by a clock of whole seconds, and looked at once a second.
 */
export const FENCED_BY_REPLICAS_MS: number = 1_000 + 1_000 + 1_000 + NOISE_MS

/** ioredis' longest pause between two attempts to connect: it doubles up to 5 s, and 200 ms are left to chance. */
export const LONGEST_BACK_OFF_MS: number = 5_000 + 200

/** From the return of the replicas to the first write that such a master takes: they report, and it looks, once a second. */
export const ACCEPTED_BY_REPLICAS_MS: number = 1_000 + 1_000 + NOISE_MS

/** ioredis' first pause before it connects again, which stays where nobody knows of another node to try. */
export const FIRST_RETRY_MS: number = 50 + 200

/** More connections than before, after several that were lost: fewer than one for each. */
export const MORE_CONNECTIONS: number = 3

/** How long a client is watched once it ought to be back. */
export const WATCH_MS: number = 3_000

/** A sentinel that has not run for two seconds does nothing but look for the next thirty. */
export const TILT_MS: number = 2_000 + NOISE_MS
