import { type Address, formatAddress } from './base/address.js'
import { listen } from './listen.js'

/** What `console`, pino, winston and most others have. */
export interface Logger {
  info(message: string): void
  warn(message: string): void
}

const nameOf = (master: Address | undefined): string => (master ? formatAddress(master) : 'the master')

/**
 * Writes a line for everything that happens to the masters of this process, and for each write whose outcome is
 * uncertain, until the returned function is called.
 *
 * @example
 * ```ts
 * const stop = logTo(console) // or logTo(pino())
 * ```
 */
export const logTo = (logger: Logger): (() => void) => {
  const info =
    <Event extends { readonly masterName: string }>(text: (event: Event) => string) =>
    (event: Event) =>
      logger.info(`${event.masterName}: ${text(event)}`)
  const warn =
    <Event extends { readonly masterName: string }>(text: (event: Event) => string) =>
    (event: Event) =>
      logger.warn(`${event.masterName}: ${text(event)}`)

  return listen({
    discovered: info(({ master }) => `the master is ${nameOf(master)}`),
    'failover-detected': warn(({ master, cause }) => `${nameOf(master)} is being replaced (${cause})`),
    switched: info(({ from, to }) => `the master is ${nameOf(to)}, no longer ${nameOf(from)}`),
    'rolled-back': warn(({ from, to }) => `no sentinel has confirmed ${nameOf(from)}: back to ${nameOf(to)}`),
    aborted: info(({ cause }) => `the failover was given up (${cause})`),
    released: info(({ reason, tookMs }) => `writes waited ${tookMs} ms (${reason})`),
    'quorum-lost': warn(({ reachable, known }) => `${reachable} of ${known} sentinels answer, which is no majority`),
    'quorum-restored': info(({ reachable, known }) => `${reachable} of ${known} sentinels answer`),
    'forewarning-lost': warn(({ unheard }) => `${unheard.length} sentinels may lead a failover and are not heard`),
    'forewarning-restored': info(() => 'every sentinel is heard again'),
    'sentinel-put-aside': warn(({ sentinel, reason }) => `${nameOf(sentinel)} is not listened to: it ${reason}`),
    'writes-lost': warn(
      ({ atLeast, atMost, from, to }) =>
        `${nameOf(to)} lacks ${atLeast} to ${atMost} writes that ${nameOf(from)} acknowledged`,
    ),
    'command-uncertain': warn(({ command }) => `${command.toUpperCase()} may have been executed, or not`),
  })
}
