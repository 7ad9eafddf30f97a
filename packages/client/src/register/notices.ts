import { createRequire } from 'node:module'
import { setTimeout as delay } from 'node:timers/promises'
import { isMainThread } from 'node:worker_threads'
import { warnOnce } from '../base/warn.js'
import type { Logger } from '../log-to.js'
import { isForPool, type Variable, type Variables } from '../options/variables.js'
import { emitWarnings } from '../options/warnings.js'
import type { Copy } from './copy.js'
import { type Unreplaceable, unreplaceableIn } from './libraries.js'
import { describeUnreplaceable, whyNothingReplaced } from './nothing-replaced.js'

/** Long enough for most applications to have made their clients. */
const PATIENCE_MS = 30_000

const NOT_REPLACED = 'SWITCHMASTER_NOT_REPLACED'

const notReplaced = (message: string): void => warnOnce(NOT_REPLACED, message, message)

const resolved = (request: string | undefined, from: string | undefined): string | undefined => {
  try {
    return request && from && createRequire(from).resolve(request)
  } catch {
    return undefined
  }
}

/** Tools are installed as packages, and a launcher such as Yarn or a cluster's primary waits for its children. */
const isTool = (main = ''): boolean =>
  /[\\/]node_modules[\\/]/.test(main) || process.getActiveResourcesInfo().includes('ProcessWrap')

const print = (message: string): void => void process.stderr.write(`switchmaster: ${message}\n`)
const discard = (): void => {}

/** Tells the operator, once each, what was replaced and what could not be. */
export class Notices {
  readonly #variables: Variables
  readonly #logger: Logger
  readonly #loaded = new Set<string>()
  readonly #replaced = new Set<string>()
  #isLogging = false
  #expectsClient: boolean
  #hasPlainClient = false
  #nodeRedis: Unreplaceable | undefined

  constructor(variables: Variables) {
    const { log } = variables
    this.#variables = variables
    this.#logger = { info: log === 'info' ? print : discard, warn: log === 'off' ? discard : print }
    // Most worker threads, such as those of loggers and loaders, have no use for Redis.
    this.#expectsClient = isMainThread && log !== 'off'
    if (!this.#expectsClient) return
    this.#checkLater()
    process.on('exit', () => this.#check(true))
  }

  loadedNodeRedis(file: string): void {
    this.#nodeRedis ??= { library: 'node-redis', file }
  }

  /** A script opens a connection. Its client is in use, so the warning does not depend on what else was replaced. */
  connecting(script: string): void {
    for (const found of unreplaceableIn(script)) {
      this.#expectsClient = false
      warnOnce(NOT_REPLACED, this.#withVariables(describeUnreplaceable(found)), `${NOT_REPLACED} ${found.library}`)
    }
  }

  /** A client without sentinels was made. One with sentinels may still follow it. */
  plainClient(): void {
    if (this.#expectsClient && !this.#hasPlainClient) this.#checkLater()
    this.#hasPlainClient = true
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

  replaced({ title, folder }: Copy, clients: string): void {
    const line = `replaced ${title} (${folder}) for ${clients}`
    if (!this.#replaced.has(line)) this.#logger.info(line)
    this.#replaced.add(line)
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

  /** Adds the variables that the operator believes to apply. */
  #withVariables(message: string): string {
    const names = this.#variables.set.map(({ name }) => name)
    return names.length > 0 ? `${message} Only replaced clients apply ${names.join(', ')}.` : message
  }

  #checkLater(): void {
    void delay(PATIENCE_MS, undefined, { ref: false }).then(() => this.#check(false))
  }

  /** Warns if no client has been replaced, and no other warning has said why. */
  #check(isExiting: boolean): void {
    if (!this.#expectsClient || this.#replaced.size > 0) return
    // npm's commands are links, so only the resolved path shows where a program is installed.
    const main = resolved(process.argv[1], process.execPath)
    const looksLikeTool = isTool(main)
    const [inMain] = main && !looksLikeTool ? unreplaceableIn(main) : []
    const reason = whyNothingReplaced({
      isExiting,
      isTool: looksLikeTool,
      copies: [...this.#loaded],
      hasIoredisInstalled: ['ioredis', 'iovalkey'].some((name) => resolved(name, main)),
      hasPlainClient: this.#hasPlainClient,
      unreplaceable: inMain ?? this.#nodeRedis,
      hasOptions: this.#variables.set.length > 0,
    })
    if (reason === undefined) return
    this.#expectsClient = false
    const message = this.#withVariables(
      `no Redis client has been replaced so far in the main thread of ${main ?? 'this process'}: ${reason}`,
    )
    // `process.emitWarning()` waits for the next tick, which an exiting process does not have.
    process.emit('warning', Object.assign(new Error(message), { name: 'SwitchmasterWarning', code: NOT_REPLACED }))
  }
}
