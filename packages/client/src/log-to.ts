import { type Address, formatAddress } from './base/address.js'
import { groupOf, type Subject } from './base/client-name.js'
import { systemClock, timeOfDay } from './base/clock.js'
import { configError } from './base/errors.js'
import type { OutageMessage } from './delivery/write-outage.js'
import { listen } from './listen.js'
import type { WritesLostEvent } from './loss/report.js'
import { show } from './options/show.js'
import { describeTilt } from './sentinels/errors.js'
import { LEASE_WAIVED, TIME_PASSED } from './topology/announcer.js'

/** A logger such as `console`, pino or winston. */
export interface Logger {
  info(message: string): void
  warn(message: string): void
}

const nameOf = (master: Address | undefined): string => (master ? formatAddress(master) : 'the master')

/** Only a certain loss is called one, so that a search of the logs for it finds no other. */
const describeLoss = ({ atLeast, atMost, unreplicated, from, to, reason }: WritesLostEvent): string => {
  const writes = `writes that ${nameOf(from)} acknowledged`
  if (atLeast > 0) {
    const count = atLeast === atMost ? atLeast : `${atLeast} to ${atMost}`
    return `data loss: ${count} ${writes} are lost on ${nameOf(to)} (${reason})`
  }
  const certain = unreplicated > 0 ? `; ${unreplicated} did not reach it, but may have changed nothing` : ''
  return `${nameOf(to)} may lack up to ${atMost} ${writes}${certain} (${reason})`
}

interface Period {
  readonly since: number
  readonly until: number
}

const formatTime = (ms: number): string => new Date(ms).toJSON()

const describePeriod = ({ since, until }: Period): string => `between ${formatTime(since)} and ${formatTime(until)}`

const describeOutage = ({ outageMs, since, message }: OutageMessage): string =>
  `${outageMs} ms (from ${formatTime(since)}, ${message})`

/** A loss can be reported before or after writes resume. Whichever line comes last tells of both. */
class Incidents {
  readonly #outages = new Map<string, OutageMessage>()
  readonly #losses = new Map<string, Period & { readonly reportedAt: number }>()

  ended(outage: OutageMessage): string {
    this.#outages.set(outage.masterName, outage)
    const loss = this.#losses.get(outage.masterName)
    if (loss === undefined || loss.reportedAt < outage.since) return describeOutage(outage)
    return `${describeOutage(outage)}; check the writes acknowledged ${describePeriod(loss)}`
  }

  lost(loss: WritesLostEvent): string {
    const [outage, previous] = [this.#outages.get(loss.masterName), this.#losses.get(loss.masterName)]
    // Each client reports its own part of a loss.
    const other = previous && loss.until <= previous.reportedAt ? previous : loss
    const period = { since: Math.min(loss.since, other.since), until: Math.max(loss.until, other.until) }
    this.#losses.set(loss.masterName, { ...period, reportedAt: timeOfDay() })
    const line = `${describeLoss(loss)}; they were acknowledged ${describePeriod(loss)}`
    const isRelated = outage && loss.until <= outage.since + outage.outageMs
    return isRelated ? `${line}; the outage lasted ${describeOutage(outage)}` : line
  }
}

/** A line about the cluster concerns every client, and names none. */
const lineOf = (
  {
    masterName,
    clientName,
    clientNames = clientName ? [clientName] : [],
  }: Subject & { readonly clientNames?: readonly string[] },
  text: string,
): string => `${masterName}: ${text}${clientNames.length > 0 ? ` [client ${clientNames.join(', ')}]` : ''}`

const SAME_OUTAGE_MS = 500

/** A process that has stalled waits one round trip for its lease, which is not worth a line. */
const LONG_HOLD_MS = 250

/** Every client of a process reports its outage, and one line is enough unless another client has waited longer. */
const isSame = (outage: Period, logged: Period | undefined): boolean =>
  logged !== undefined && outage.until - logged.until < SAME_OUTAGE_MS && logged.since - outage.since < SAME_OUTAGE_MS

/**
 * Logs failover events, outages and uncertain writes for all clients in this process, and the connection errors of those
 * without an `error` listener. Returns a function that stops logging.
 *
 * @example
 * ```ts
 * const stop = logTo(console) // or logTo(pino())
 * ```
 */
export const logTo = (logger: Logger): (() => void) => {
  // Otherwise the mistake would only show in the first failover, as an uncaught exception.
  if (!logger)
    throw configError(`Expected the argument of logTo() to be a logger such as console, got ${show(logger)}.`)
  const write =
    (level: keyof Logger) =>
    <Event extends Subject>(text: (event: Event) => string) =>
    (event: Event): void =>
      logger[level](lineOf(event, text(event)))
  const [info, warn] = [write('info'), write('warn')]
  const lastOutages = new Map<string, Period>()
  const lastProtection = new Map<string, string>()
  const incidents = new Incidents()

  return listen({
    discovered: info(({ master }) => `the master is ${nameOf(master)}`),
    'failover-detected': warn(({ master, cause }) => `failover of ${nameOf(master)} started (${cause})`),
    switched: info(({ from, to }) => `master changed from ${nameOf(from)} to ${nameOf(to)}`),
    'rolled-back': warn(
      ({ from, to }) => `promotion of ${nameOf(from)} was not confirmed: rolled back to ${nameOf(to)}`,
    ),
    aborted: info(({ cause }) =>
      cause === TIME_PASSED
        ? 'no more news of the failover: keeping the current master'
        : `failover aborted (${cause})`,
    ),
    released: info(({ reason, tookMs }) => `the write pause for the promotion lasted ${tookMs} ms (${reason})`),
    'lease-waived': warn(({ tookMs }) => `after a pause of ${tookMs} ms, ${LEASE_WAIVED}`),
    'lease-renewed': ({ masterName, tookMs, wasWaived, reason }) => {
      if (reason === 'closed') return
      if (wasWaived) logger.info(`${masterName}: the write lease is no longer waived`)
      else if (tookMs >= LONG_HOLD_MS) logger.warn(`${masterName}: writes waited ${tookMs} ms for the write lease`)
    },
    reconnected: (event) => {
      const { outageMs } = event
      if (outageMs === undefined) return
      const until = systemClock.now()
      const outage = { since: until - outageMs, until }
      if (isSame(outage, lastOutages.get(groupOf(event)))) return
      lastOutages.set(groupOf(event), outage)
      logger.info(lineOf(event, `reconnected to the master after ${outageMs} ms without a reply`))
    },
    'writes-waiting': (event) =>
      logger[event.isOnlySlow ? 'info' : 'warn'](lineOf(event, `writes are ${event.message}`)),
    'connection-error': warn(({ error }) => error.message),
    'writes-resumed': info((outage) => `writes resumed after ${incidents.ended(outage)}`),
    'writes-abandoned': info((outage) => `the application stopped writing after ${incidents.ended(outage)}`),
    'quorum-lost': warn(({ reachable, known }) => `majority lost: ${reachable} of ${known} sentinels reachable`),
    'quorum-restored': info(
      ({ reachable, known }) => `majority restored: ${reachable} of ${known} sentinels reachable`,
    ),
    'forewarning-lost': warn(
      ({ unheard }) => `not receiving events from ${unheard.length} sentinel(s): a planned failover may lose writes`,
    ),
    'forewarning-restored': info(() => 'receiving events from all sentinels again'),
    'sentinel-put-aside': warn(
      ({ sentinel, reason }) => `temporarily ignoring sentinel ${nameOf(sentinel)} (${reason})`,
    ),
    'sentinel-tilt': warn(({ sentinel }) => `the master does not reply, and ${describeTilt([sentinel])}`),
    'protection-changed': (event) => {
      const { reason, message } = event
      if (lastProtection.get(groupOf(event)) !== message) logger[reason ? 'warn' : 'info'](lineOf(event, message))
      lastProtection.set(groupOf(event), message)
    },
    'writes-lost': warn((loss) => incidents.lost(loss)),
    'message-gap': warn(
      ({ since, until, reason }) => `a subscriber may have missed messages in the last ${until - since} ms (${reason})`,
    ),
    'pop-uncertain': warn(
      ({ command }) => `${command.toUpperCase()} may have taken an element that no caller received`,
    ),
    'command-uncertain': warn(({ command }) => `${command.toUpperCase()} may have been executed: its reply was lost`),
  })
}
