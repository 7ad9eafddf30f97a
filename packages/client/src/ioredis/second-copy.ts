import { createRequire } from 'node:module'
import type { RedisOptions } from 'ioredis'
import { SentinelConnector, StandaloneConnector } from 'ioredis/built/connectors/index.js'
import { registration } from '../base/registration.js'
import { warnOnce } from '../base/warn.js'
import { SUPPORTED_VERSIONS } from './internals.js'

const ioredisOf = (file: string) => {
  const load = createRequire(file)
  const path = load.resolve('ioredis')
  return { path, isLoaded: path in load.cache, version: String(load('ioredis/package.json').version) }
}

const CURE =
  'Give such a library options with `sentinels` instead of a client, and run Node.js with --require ' +
  '@switchmaster/client/register (for ioredis 5, ioredis 6 or iovalkey, outside a bundle). Or make the library use ' +
  `the same ioredis, with "overrides": { "ioredis": "${SUPPORTED_VERSIONS}" } in package.json.`

let isChecked = false
let wasTakenForOptions = false

/** Warns, and returns the connector that ioredis would have chosen. ioredis calls it with `new`. */
function WarningConnector(options: RedisOptions | undefined): object | undefined {
  // A tool that calls every function of an object is not ioredis.
  if (!new.target || !options) return undefined
  wasTakenForOptions = true
  const target = options.sentinels ? options.name : (options.path ?? `${options.host}:${options.port}`)
  warnOnce(
    'SWITCHMASTER_CLIENT_AS_OPTIONS',
    `a client of @switchmaster/client was passed to ioredis as options, which made a plain client for ${target} ` +
      'without its settings. A library does this if it tests instanceof against its own copy of ioredis; ' +
      `--trace-warnings shows which. ${CURE}`,
  )
  return options.sentinels ? new SentinelConnector(options) : new StandaloneConnector(options)
}

/**
 * Gives a client the ioredis option `Connector`, which every copy of ioredis constructs, even inside a bundle. Loggers and
 * test matchers only read it. It is an own property, so that it survives `{ ...client }`.
 */
export const warnIfTakenForOptions = (client: object): void => {
  ;(client as { Connector?: unknown }).Connector = WarningConnector
}

/**
 * Tells the program, once, that its own `ioredis` is another copy than the one that this package builds on: then clients from
 * here are not `instanceof` that one's class, and TypeScript refuses them where it is asked for.
 */
export const warnOfSecondCopy = (program: string | undefined = process.argv[1]): void => {
  // Under `register`, a program is meant to keep its own copy, and the clients that it makes with it pass `instanceof`.
  if (isChecked || program === undefined || registration()) return
  isChecked = true
  try {
    const [ours, other] = [ioredisOf(__filename), ioredisOf(program)]
    if (ours.path === other.path || !other.isLoaded) return
    const message =
      `this application loads ioredis ${other.version} in addition to the ioredis ${ours.version} of ` +
      '@switchmaster/client, so instanceof checks and TypeScript types do not match between them. Depend on ' +
      `ioredis ~${ours.version} in package.json, or import Redis only from @switchmaster/client. A library ` +
      `with its own copy can also take a client for options. ${CURE}`
    // If the program passes its new client to such a library, the more specific warning is enough.
    process.nextTick(() => wasTakenForOptions || warnOnce('SWITCHMASTER_TWO_IOREDIS', message))
  } catch {
    // In a bundle, or without an ioredis of its own: there is no other copy.
  }
}
