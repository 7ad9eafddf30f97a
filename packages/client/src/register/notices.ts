import { setTimeout as delay } from 'node:timers/promises'
import type { Logger } from '../log-to.js'
import type { Copy } from './copy.js'
import type { LogLevel } from './variables.js'

/** Long enough for most applications to have made their clients. */
const PATIENCE_MS = 30_000

/** Prints a process warning. `process.emitWarning()` waits for the next tick, which an exiting process does not have. */
export const warn = (code: string, message: string): void => {
  process.emit('warning', Object.assign(new Error(message), { name: 'SwitchmasterWarning', code }))
}

const print = (message: string): void => void process.stderr.write(`switchmaster: ${message}\n`)
const discard = (): void => {}

/** Tells the operator, once each, what was replaced and what could not be. */
export class Notices {
  readonly #logger: Logger
  readonly #told = new Set<string>()
  readonly #loaded = new Set<string>()
  #hasReplaced = false

  constructor(level: LogLevel) {
    this.#logger = { info: level === 'info' ? print : discard, warn: level === 'off' ? discard : print }
  }

  /** Warns if no client has been replaced after a while, or when the process exits. */
  expectClient(): void {
    const check = (): void => {
      if (this.#hasReplaced || !this.#isNew('nothing replaced')) return
      const reason =
        this.#loaded.size === 0
          ? 'it has not loaded ioredis 5 or 6 from a package. An ioredis inside a bundle cannot be replaced.'
          : `it has loaded ${[...this.#loaded].join(' and ')}, but has made no client that uses the sentinels option.`
      warn(
        'SWITCHMASTER_NOT_REPLACED',
        `no Redis client has been replaced so far in the main thread of ${process.argv[1] ?? 'this process'}: ${reason}`,
      )
    }
    void delay(PATIENCE_MS, undefined, { ref: false }).then(check)
    process.once('exit', check)
  }

  loaded({ title }: Copy): void {
    this.#loaded.add(title)
  }

  /** Starts to log failovers. */
  start(logTo: (logger: Logger) => unknown): void {
    if (this.#isNew('logging')) logTo(this.#logger)
  }

  replaced({ title, folder }: Copy): void {
    this.#hasReplaced = true
    const message = `replaced ${title} (${folder}) for clients with sentinels`
    if (this.#isNew(message)) this.#logger.info(message)
  }

  unsupported(title: string, folder: string): void {
    this.#warn(
      'SWITCHMASTER_NOT_REPLACED',
      `${title} (${folder}) is not replaced: only ioredis 5 and 6 and iovalkey 0 are supported.`,
    )
  }

  loadedEarlier(title: string, folder: string): void {
    this.#warn(
      'SWITCHMASTER_NOT_REPLACED',
      `${title} (${folder}) was loaded before @switchmaster/client/register, so the modules that loaded it may keep ` +
        'the original class. Put --require @switchmaster/client/register first in NODE_OPTIONS.',
    )
  }

  ownConnector({ title }: Copy): void {
    this.#warn(
      'SWITCHMASTER_NOT_REPLACED',
      `a client of ${title} is not replaced, because its Connector option overrides sentinels.`,
    )
  }

  unusedPatch({ title }: Copy, method: string): void {
    this.#warn(
      'SWITCHMASTER_UNUSED_PATCH',
      `the application has patched ${method}() of ${title}, but clients with sentinels run on ioredis 6 and do not use ` +
        'that patch. If it comes from a tracing library, use a version that supports ioredis 6.',
    )
  }

  ignoredOption(problem: string): void {
    this.#warn('SWITCHMASTER_SUSPECT_SETTING', `${problem} It is ignored, as in ioredis.`)
  }

  #warn(code: string, message: string): void {
    if (this.#isNew(message)) process.emitWarning(message, { type: 'SwitchmasterWarning', code })
  }

  #isNew(message: string): boolean {
    return !this.#told.has(message) && Boolean(this.#told.add(message))
  }
}
