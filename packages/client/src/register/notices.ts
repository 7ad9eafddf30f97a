import { readFileSync } from 'node:fs'
import { setTimeout as delay } from 'node:timers/promises'
import { isMainThread } from 'node:worker_threads'
import { warnOnce } from '../base/warn.js'
import type { Logger } from '../log-to.js'
import { isForPool, type Variable, type Variables } from '../options/variables.js'
import { emitWarnings } from '../options/warnings.js'
import type { Copy } from './copy.js'

/** Long enough for most applications to have made their clients. */
const PATIENCE_MS = 30_000

const NOT_REPLACED = 'SWITCHMASTER_NOT_REPLACED'

const notReplaced = (message: string): void => warnOnce(NOT_REPLACED, message, message)

/** ioredis has this text in its code for sentinels, and a minifier keeps it. */
const TEXT_OF_IOREDIS = 'All sentinels are unreachable'

const bundlesIoredis = (program: string | undefined): boolean => {
  try {
    return program !== undefined && readFileSync(require.resolve(program)).includes(TEXT_OF_IOREDIS)
  } catch {
    return false
  }
}

const print = (message: string): void => void process.stderr.write(`switchmaster: ${message}\n`)
const discard = (): void => {}

/** Tells the operator, once each, what was replaced and what could not be. It is silent in a process without ioredis. */
export class Notices {
  readonly #variables: Variables
  readonly #logger: Logger
  readonly #loaded = new Set<string>()
  readonly #replaced = new Set<string>()
  #isLogging = false

  constructor(variables: Variables) {
    const { log } = variables
    this.#variables = variables
    this.#logger = { info: log === 'info' ? print : discard, warn: log === 'off' ? discard : print }
    // Most worker threads, such as those of loggers and loaders, have no use for Redis.
    if (isMainThread && log !== 'off') this.#expectClient()
  }

  loaded({ title }: Copy): void {
    this.#loaded.add(title)
    emitWarnings(this.#variables.warnings)
  }

  /** Starts to log failovers. */
  start(logTo: (logger: Logger) => unknown): void {
    if (!this.#isLogging) logTo(this.#logger)
    this.#isLogging = true
  }

  replaced({ title, folder }: Copy): void {
    if (!this.#replaced.has(folder)) this.#logger.info(`replaced ${title} (${folder}) for clients with sentinels`)
    this.#replaced.add(folder)
  }

  unsupported(title: string, folder: string): void {
    notReplaced(`${title} (${folder}) is not replaced: only ioredis 5 and 6 and iovalkey 0 are supported.`)
  }

  loadedEarlier(title: string, folder: string): void {
    notReplaced(
      `${title} (${folder}) was loaded before @switchmaster/client/register, so the modules that loaded it may keep ` +
        'the original class. Put --require @switchmaster/client/register first in NODE_OPTIONS.',
    )
  }

  ownConnector({ title }: Copy): void {
    notReplaced(`a client of ${title} is not replaced, because its Connector option overrides sentinels.`)
  }

  unusable({ title }: Copy, problem: string): void {
    notReplaced(`a client of ${title} is not replaced: ${problem}`)
  }

  unusedPatch({ title }: Copy, member: string): void {
    const message = `the application has patched ${member} of ${title}, but clients with sentinels do not use that class.`
    warnOnce('SWITCHMASTER_UNUSED_PATCH', message, message)
  }

  ignored(problems: readonly string[]): void {
    emitWarnings(problems.map((problem) => `${problem} The client runs without it.`))
  }

  unapplied(variable: Variable): void {
    const reason = isForPool(variable)
      ? 'it is for createPool()'
      : "the application's options override it or rule it out"
    const message = `A replaced client does not apply ${variable.name}: ${reason}.`
    warnOnce('SWITCHMASTER_UNAPPLIED_VARIABLE', message, message)
  }

  /** Warns if no client has been replaced after a while, or when the process exits. */
  #expectClient(): void {
    const check = (): void => {
      process.off('exit', check)
      const [, program] = process.argv
      if (this.#replaced.size > 0 || (this.#loaded.size === 0 && !bundlesIoredis(program))) return
      const reason =
        this.#loaded.size === 0
          ? 'its ioredis is inside a bundle, where it cannot be replaced. Mark ioredis as external.'
          : `it has loaded ${[...this.#loaded].join(' and ')}, but has made no client that uses the sentinels option.`
      const message = `no Redis client has been replaced so far in the main thread of ${program ?? 'this process'}: ${reason}`
      // `process.emitWarning()` waits for the next tick, which an exiting process does not have.
      process.emit('warning', Object.assign(new Error(message), { name: 'SwitchmasterWarning', code: NOT_REPLACED }))
    }
    void delay(PATIENCE_MS, undefined, { ref: false }).then(check)
    process.on('exit', check)
  }
}
