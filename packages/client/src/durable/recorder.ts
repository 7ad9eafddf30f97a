import { blocks, hasInvalidTimeout } from '../commands/blocking.js'
import { isIdempotent } from '../commands/idempotent.js'
import { mayReturnMuch } from '../commands/reply-size.js'
import { hasValidKeys, isNoScript, isScriptQuery } from '../commands/scripts.js'
import { specOf } from '../commands/spec.js'
import type { TopologyConnector } from '../connection/connector.js'
import { causeOf, refusalOf } from '../delivery/refusal.js'
import type { Adapter } from '../ioredis/adapter.js'
import { type Sendable, servesCache } from '../ioredis/command.js'
import { definedScriptOf } from '../ioredis/scripts.js'
import { type Abilities, abilitiesOf, serverOf } from '../server/description.js'
import { encodeWord } from '../server/exchange.js'
import { isEval, loadsScript, sourceLoadedBy, sourceOf } from '../server/loaded-scripts.js'
import type { UserPermissions } from '../server/permissions.js'
import { databaseOf } from '../session/session.js'
import { membershipOf } from '../session/transactions.js'
import type { MasterFacts } from '../topology/master-facts.js'
import type { Backlog } from './backlog.js'
import { isSameCall, MAX_COMMANDS } from './batching.js'
import { alwaysSucceeds, asksScriptCache } from './doubt.js'
import type { Entry } from './entry.js'
import {
  BATCH,
  COLLECT_GARBAGE,
  type Lua,
  MARKER_ARGS,
  MAX_REPLY_BYTES,
  MAX_TRANSACTION_WORDS,
  MAX_WORDS,
  RECALL,
  ROOM_PER_WRITE,
  scoreOf,
} from './lua.js'
import {
  EXEC,
  encode,
  encodeAscii,
  encodeNumber,
  isError,
  isTemporary,
  type Marker,
  MULTI,
  type Outcome,
} from './marker.js'
import { addRuns, afterScript, formOf, runsOf, wordsIn } from './plan.js'
import { acceptsText, ScriptReplies } from './script-replies.js'
import {
  type AppScript,
  CHECKED_CALLS,
  callsOnlyReads,
  FREQUENT_USES,
  hasOwnWrapper,
  MAX_SCRIPTS,
  publishes,
  scriptOf,
  selects,
} from './scripts.js'
import { SizeGuards } from './size-guards.js'
import type { Wire } from './wire.js'

export interface RecorderParts {
  readonly redis: Adapter
  readonly connector: TopologyConnector
  readonly marker: Marker
}

/** One call of a script: a run of commands, or calls of one script of the application. */
interface Part {
  readonly entries: readonly Entry[]
  readonly script: AppScript | undefined
  /** Whether it is a command of a transaction that is sent as it is. */
  readonly isAside?: boolean
  /** Whether the script runs in its own wrapper. */
  readonly isOwn?: boolean
}

/** The commands of a batch, or those between MULTI and EXEC of one or more transactions. They have the positions up to `position`. */
export interface Recording {
  readonly entries: readonly Entry[]
  readonly position: number
  readonly transaction?: { readonly isWatched: boolean }
  /** Whether the connection allows a MULTI that the application has not issued. */
  readonly allowsMulti?: boolean
  /** Whether a later write can destroy what these commands read. */
  readonly isAtRisk?: () => boolean
}

/** Lua copies what passes through it, outside `maxmemory`, so larger commands and transactions are sent as they are. */
const MAX_COMMAND_BYTES = 4 * 2 ** 20
const MAX_TRANSACTION_BYTES = 16 * 2 ** 20

/** A record of this size is dropped as soon as its replies have been delivered. */
const LARGE_RECORD_BYTES = 1024

/** SCRIPT LOAD exempts a script from eviction, so a server that evicts is given only this many that were used just once. */
const MAX_PINNED_ONCE = 16

const DIGIT_0 = '0'.charCodeAt(0)

const [EVAL, EVALSHA] = ['eval', 'evalsha'].map(encodeWord) as [string, string]

/** A script has failed while it was running, and not before that. */
const RUNTIME_ERROR = / script: .*on @|^ERR Error running script/

/** A script's own texts for a command that the server has not executed. */
const MALFORMED = /^(?:ERR|@user_script: ?\d+:) (?:Wrong number of args|Unknown (?:Redis )?command called)/
const DENIED = /^(?:ERR|@user_script: ?\d+:) (?:ACL failure|The user executing)/

const isCompileError = (reply: unknown): boolean => isError(reply) && reply.message.startsWith('ERR Error compiling')

export const isMalformedInScript = (reply: unknown): boolean => isError(reply) && MALFORMED.test(reply.message)

export const isNotRunByScript = (reply: unknown): boolean =>
  isMalformedInScript(reply) || (isError(reply) && DENIED.test(reply.message))

/** The bytes of replies with the storage `ifSmall` that one batch may replicate. */
const roomFor = (entries: readonly Entry[]): number => {
  const writes = entries.filter(({ kind, storage }) => kind === 'write' || storage === 'replicated')
  return ROOM_PER_WRITE * Math.max(1, writes.length)
}

/** Whether the bytes of an entry have as many words as its call. A subclass of ioredis' `Command` can encode anything. */
const encodesItsCall = ({ call, data }: Entry): boolean => {
  let words = 0
  for (let index = 1; ; index++) {
    const code = typeof data === 'string' ? data.charCodeAt(index) : (data[index] ?? 0)
    if (!(code >= DIGIT_0)) return words === call.args.length + 1
    words = words * 10 + code - DIGIT_0
  }
}

/**
 * Sends the writes of one connection through scripts that store their replies in the marker, and reads what has
 * become of each batch.
 */
export class Recorder {
  /** Whether the user may run the scripts. Each reset of the marker finds that out. */
  isEnabled = true
  /** Whether scripts can stand in for transactions and blocking pops, which takes a way to check the user's permissions. */
  mayStandIn: boolean
  readonly replies: ScriptReplies
  readonly guards: SizeGuards = new SizeGuards()
  readonly abilities: Abilities
  readonly #redis: Adapter
  readonly #facts: MasterFacts
  readonly #marker: Marker
  readonly #wire: Wire
  readonly #backlog: Backlog
  readonly #isStrict: boolean
  /** Whether the user may call INFO, by which a script finds out whether it has written. */
  readonly #mayCountChanges: boolean
  /** The scripts that the server has in its cache, as far as this connection knows. */
  #loaded = new WeakSet<Lua>()
  /** The scripts that the application has loaded or run by EVAL, which it may call by their hash before it has the reply. */
  readonly #evaluated = new Map<string, AppScript>()
  /** A user without scripts need not have the permission to drop receipts. */
  #mayDrop = true
  #pinned = 0
  #hasLargeRecord = false
  /** The scripts whose own wrappers this connection has asked the server to compile. */
  readonly #tried = new WeakSet<AppScript>()
  /** The sequence number of the last command whose reply depends on the server's script cache. */
  #lastByHash = 0

  constructor({ redis, connector, marker }: RecorderParts, wire: Wire, backlog: Backlog) {
    const server = serverOf(redis.socket)
    const abilities = server?.abilities ?? abilitiesOf(undefined)
    this.#redis = redis
    this.replies = new ScriptReplies(redis)
    this.#facts = connector.watch.facts
    this.#backlog = backlog
    this.#marker = marker
    this.#wire = wire
    this.abilities = abilities
    this.#isStrict = abilities.hasStrictScripts
    this.#mayCountChanges = server?.replication !== undefined
    this.mayStandIn = this.#isStrict
  }

  /** Follows a reset of the marker. `done` gets the stored replies, and the error that disables this. */
  recall(permissions: UserPermissions, done: (stored: unknown, error: Error | undefined) => void): void {
    const { key, delivered } = this.#marker
    if (!this.#isStrict && permissions.allows('acl|getuser'))
      this.#wire.request(encode('acl', 'getuser', this.#redis.options.username ?? 'default'), 1, ([user]) => {
        permissions.note('acl|getuser', user)
        const rules = String(Object.values(user ?? {}))
        this.mayStandIn = ['allcommands', 'allkeys', 'allchannels'].every((all) => rules.includes(all))
      })
    this.guards.checkPermission(this.#wire, permissions, key)
    const calls = encode('eval', RECALL.source, 0, key, scoreOf(delivered)) + encode('evalsha', RECALL.sha, 0, key)
    this.#wire.request(calls, 2, (replies) => {
      const error = replies.find(isError)
      if (isNoScript(error) || isTemporary(error)) return done(replies[1], undefined)
      this.isEnabled = error === undefined
      done(replies[1], error)
    })
  }

  /** Drops the records and receipts whose commands have been delivered since the last batch. */
  drop(): void {
    const score = this.#marker.takeDroppable(true)
    if (!score || !(this.isEnabled || this.#mayDrop)) return
    this.#wire.request(encode('zremrangebyscore', this.#marker.key, score, -1), 1, ([reply]) => {
      this.#mayDrop = !isError(reply) || isTemporary(reply)
    })
  }

  // Scripts of the application

  /** The script that a command runs, if its source is known. */
  scriptOf(command: Sendable): AppScript | undefined {
    const { name, runsScript, runsReadOnlyScript } = specOf(command)
    if (!runsScript && !runsReadOnlyScript) return undefined
    const source = sourceOf(command, this.#facts.scripts)
    if (source !== undefined) return scriptOf(source)
    if (!name.startsWith('evalsha')) return undefined
    const sha = String(command.args[0]).toLowerCase()
    const member = membershipOf(command)
    const loads = (earlier: Sendable, at: number): boolean => {
      const text = sourceLoadedBy(earlier)
      return at < (member?.position ?? 0) && typeof text === 'string' && scriptOf(text).sha === sha
    }
    const loader = this.#evaluated.has(sha) ? undefined : member?.transaction.commands.find(loads)
    return loader ? scriptOf(String(sourceLoadedBy(loader))) : this.#evaluated.get(sha)
  }

  /** Whether this is a script whose source shows that it removes no data. */
  removesNothing(command: Sendable): boolean {
    return (this.scriptOf(command)?.effect ?? 'removes') !== 'removes'
  }

  /** Whether sending this command now would load a script that an earlier one, if that is sent again, must not find. */
  loadsTooEarly(command: Sendable): boolean {
    if (this.#lastByHash < (this.#backlog.first?.sequence ?? 1)) return false
    return isEval(command) ? this.#wouldLoad(command) : loadsScript(command)
  }

  /** Whether sending this command loads its script, even if its batch fails. */
  #wouldLoad(command: Sendable): boolean {
    const script = isEval(command) && this.isEnabled && this.#pinned < MAX_SCRIPTS ? this.scriptOf(command) : undefined
    if (!script?.isLua || this.#loaded.has(script)) return false
    return !this.abilities.mayEvictScripts || this.#pinned < MAX_PINNED_ONCE || script.uses > 0
  }

  /** A command is being executed, or has been. */
  evaluating(command: Sendable): void {
    const source = sourceLoadedBy(command)
    if (source === undefined) return
    const script = this.scriptOf(command) ?? scriptOf(String(source))
    if (this.#evaluated.size >= MAX_SCRIPTS) this.#evaluated.clear()
    this.#evaluated.set(script.sha, script)
  }

  /** The server's script cache has been flushed, or may have been. */
  forgetScripts(): void {
    this.#loaded = new WeakSet()
    this.#evaluated.clear()
  }

  /**
   * Writes a command as it is, except that a defined script may get its source. ioredis takes a script for loaded that was
   * never sent, and NOSCRIPT must not follow an update of the marker.
   */
  addUnscripted(entry: Entry): void {
    const { command, call, data, kind } = entry
    const script = definedScriptOf(command) && this.scriptOf(command)
    if (asksScriptCache(command) && !this.scriptOf(command)) this.#lastByHash = entry.sequence
    const mayMiss = kind === 'read' || entry.route === 'unmarked'
    if (!script || (mayMiss && this.#loaded.has(script))) this.#wire.add(data)
    else {
      if (mayMiss && hasValidKeys(command)) this.#loaded.add(script)
      this.#wire.add(`*${call.args.length + 1}\r\n${EVAL}${encodeWord(script.source)}`)
      this.#wire.add(afterScript(entry))
    }
  }

  // Sending

  /** Whether a script can run this command and store its reply. */
  accepts(entry: Entry): boolean {
    const { command, call, data, kind, restriction } = entry
    if (!this.isEnabled || restriction === 'no-script' || !encodesItsCall(entry)) return false
    const script = this.scriptOf(command)
    if (script) {
      // The wrapper writes, so the server cannot keep such a script from writing.
      const isReadOnly = script.declaresNoWrites || specOf(command).runsReadOnlyScript
      const mayWrap = !isReadOnly || (this.#isStrict && callsOnlyReads(script, this.#facts.commands))
      return script.isLua && mayWrap && hasValidKeys(command)
    }
    if (data.length > MAX_COMMAND_BYTES) return false
    // An old server would not tell the cache when a key changes that a script has read.
    if (kind === 'read' && !this.abilities.tracksReadsOfScripts && servesCache(command)) return false
    // No script could tell beforehand how much this returns.
    if (kind === 'read' && specOf(call).listsKeys && mayReturnMuch(call)) return false
    // It may have to be repeated before the writes behind it.
    if (kind === 'read' && specOf(call).name === 'randomkey') return false
    const form = formOf(call)
    if (form === undefined || (blocks(call) && !this.mayStandIn) || form.args.length >= MAX_WORDS) return false
    // Lua would copy a large value for a reply that is known anyway.
    const isKnown = data.length > MAX_REPLY_BYTES && kind !== 'member' && alwaysSucceeds(command)
    const { scriptReply } = specOf(form)
    // Without `stringNumbers`, ioredis rounds such a reply too.
    return scriptReply !== undefined && !isKnown && !(scriptReply === 'wide' && this.#redis.options.stringNumbers)
  }

  /** The same for the commands of a transaction, which the server would not run at all if one of them were invalid. */
  acceptsTransaction(members: readonly Entry[]): boolean {
    const { commands } = this.#facts
    const fits = (entry: Entry): boolean =>
      commands.fitsArity(entry.command) === true && (this.accepts(entry) || this.isStateless(entry.command))
    const words = members.reduce((sum, { command }) => sum + command.args.length + 1, 0)
    const bytes = members.reduce((sum, { data }) => sum + data.length, 0)
    const isSmall = words <= MAX_TRANSACTION_WORDS && bytes <= MAX_TRANSACTION_BYTES
    // Only a command that runs in a script can update the marker.
    const isMarked = members.some((entry) => this.accepts(entry))
    return this.isEnabled && this.mayStandIn && isSmall && isMarked && members.every(fits)
  }

  /** Whether a command neither reads nor changes data, so that it can be sent again for its reply. */
  isStateless(command: Sendable): boolean {
    const { name, occupiesConnection, runsScript, runsReadOnlyScript } = specOf(command)
    if (runsScript || runsReadOnlyScript) return !hasValidKeys(command)
    if (hasInvalidTimeout(command)) return true
    if (name === 'script') return isScriptQuery(command)
    const subcommand = String(command.args[0]).toLowerCase()
    const kind = this.#facts.commands.kindOf(name, subcommand)
    const isQuery = kind === 'admin' ? isIdempotent(name, command.args, 0) : kind === 'other'
    return isQuery && (!occupiesConnection || isIdempotent(name, command.args, 0))
  }

  /**
   * A script of a transaction that should have its own wrapper, if no server has compiled that yet. A wrapper that failed to
   * compile would leave the transaction half applied. Returns a call of the wrapper that runs nothing, and its handler.
   */
  trialFor(members: readonly Entry[]): { readonly data: string; readonly read: (reply: unknown) => void } | undefined {
    let counts: Map<AppScript, number> | undefined
    for (const { command } of members) {
      const script = this.scriptOf(command)
      if (!script || script.compiles !== undefined || this.#tried.has(script)) continue
      counts ??= new Map()
      counts.set(script, (counts.get(script) ?? script.uses) + 1)
      if ((counts.get(script) as number) < FREQUENT_USES) continue
      this.#tried.add(script)
      const read = (reply: unknown): void => {
        if (reply === null || isCompileError(reply)) script.compiles = reply === null
      }
      return { data: encode('eval', script.wrapped().source, 0, this.#marker.key, 'none', 'none', 0, 0, ''), read }
    }
    return undefined
  }

  /** Whether the server gives this refusal to the writes of a script too. */
  refusesScripts(refusal: Error): boolean {
    // A user without INFO does not see the version, but EVALSHA_RO came with the same one.
    const isStrict = this.#isStrict || this.#facts.commands.kindOf('evalsha_ro') === 'read'
    return isStrict || refusalOf(refusal) === 'moved'
  }

  /** Whether this command needs MULTI around its script, because the server would let a script write without replicas. */
  needsMulti({ command }: Entry): boolean {
    return !this.#isStrict && !specOf(command).runsScript
  }

  send({ entries, position, transaction, allowsMulti, isAtRisk }: Recording, done: (outcome: Outcome) => void): void {
    const [wire, marker] = [this.#wire, this.#marker]
    const parts = transaction ? this.#partsOf(entries) : [this.#partOf(entries)]
    const link = marker.nextLink()
    const chain = `${this.#marker.encodedKey}${encodeNumber(link)}${encodeNumber(link + 1)}${encodeNumber(position)}`
    // A missing script would leave a transaction half applied, or end the application's WATCH.
    const needsSources = parts.length > 1 || transaction?.isWatched === true
    const [first, firstScript] = [entries[0] as Entry, parts[0]?.script]
    // A script is refused only where it writes, and has had no effect by then unless it has published. A probe prevents that.
    // Inside the script, it would also keep SCRIPT KILL from working.
    const mayPublish = firstScript !== undefined && publishes(first.command, firstScript)
    const isFramed =
      needsSources || this.needsMulti(first) || (mayPublish && (allowsMulti || transaction !== undefined))
    const loaded = needsSources ? new WeakSet<Lua>() : this.#loaded
    const checked =
      (transaction || blocks(first.command)) && this.#isStrict
        ? parts.flatMap((part) => (part.script || part.isAside ? [] : part.entries))
        : []
    const checksFirst = parts.length > 1 && checked.length > 0
    const droppable = marker.takeDroppable(this.#hasLargeRecord)
    if (droppable) this.#hasLargeRecord = false
    let common = droppable ? `drop=${droppable} ` : ''
    if (checked.length > 0 && !checksFirst) common += 'acl '
    if (transaction) common += 'whole '
    else if (first.kind === 'blocking') common += 'pop '

    for (const { script, entries } of parts) {
      if (!script) continue
      for (const { command } of entries) {
        this.#pin(command, script)
        script.uses++
      }
    }
    /** The calls of scripts so far. In a long transaction, only the first are checked for having written. */
    let calls = 0
    if (isFramed) wire.add(MULTI + marker.probe())
    if (checksFirst) {
      this.#addCommands(checked, loaded)
      wire.add(`${chain}${encodeNumber(0)}${encodeWord('acl only')}`)
    }
    let last = position - entries.length
    for (const { script, entries, isAside, isOwn = false } of parts) {
      const { command, kind, storage } = entries[0] as Entry
      last += entries.length
      if (isAside) {
        this.addUnscripted(entries[0] as Entry)
        continue
      }
      const probes = !isFramed && (!script || entries.length > 1 || mayPublish)
      let options = probes ? `${common}probe` : common
      if (!script) {
        this.#addCommands(entries, loaded)
        if (entries.some(({ storage }) => storage === 'ifSmall')) options += ` room=${roomFor(entries)}`
      } else {
        this.#addScript(entries, script, isOwn, loaded)
        if (entries.length > 1) options += ` calls=${entries.length}`
        if (storage !== 'replicated') options += ' small'
        if (selects(command, script)) options += ` db=${databaseOf(command) ?? 0}`
        // Neither a part of a transaction nor a message, which the server does not count as a change, may be repeated.
        if (this.#mayCountChanges && kind !== 'read' && script.checksLeft > calls)
          options += transaction || mayPublish ? ' count keep once' : isAtRisk?.() ? ' count keep' : ' count'
        calls += entries.length
      }
      wire.add(`${chain}${encodeAscii(scoreOf(last))}${encodeAscii(options)}`)
    }
    let isText: boolean | undefined
    const asText = (): boolean => (isText ??= !this.#redis.options.stringNumbers && entries.every(acceptsText))
    if (!isFramed) wire.request('', 1, (replies) => done(this.#read(parts, replies, link, isText)), asText)
    else {
      const count = parts.length + Number(checksFirst) + 3
      wire.request(EXEC, count, (replies) => done(this.#readFramed(parts, replies, link)))
    }
  }

  #partOf(entries: readonly Entry[]): Part {
    const { command } = entries[0] as Entry
    const script = this.scriptOf(command)
    // A program defines only the scripts that it means to use again.
    if (script && definedScriptOf(command)) script.uses += FREQUENT_USES
    return { entries, script, isOwn: script !== undefined && hasOwnWrapper(script) }
  }

  #partsOf(members: readonly Entry[]): Part[] {
    const parts: Array<Part & { readonly entries: Entry[] }> = []
    for (const entry of members) {
      const isAside = !this.accepts(entry)
      const script = isAside ? undefined : this.scriptOf(entry.command)
      const last = parts.at(-1)
      const isAlike = last !== undefined && !last.isAside && !isAside && last.script === script
      if (isAlike && (!script || (last.isOwn && this.#mayFollow(last.entries, entry, script)))) last.entries.push(entry)
      else parts.push({ entries: [entry], script, isAside, isOwn: script?.compiles === true })
    }
    return parts
  }

  /** Whether one call of a wrapper can also run this call of its script in a transaction. */
  #mayFollow(calls: readonly Entry[], entry: Entry, script: AppScript): boolean {
    const first = calls[0] as Entry
    const isAlike = isSameCall(first, entry) && first.storage === entry.storage && entry.call.args.length < MAX_WORDS
    return (
      isAlike &&
      calls.length < MAX_COMMANDS &&
      script.isStateless &&
      !selects(entry.command, script) &&
      !selects(first.command, script)
    )
  }

  /** EVAL leaves a script in the server's cache, where any client can call it. Newer servers never evict a loaded one. */
  #pin(command: Sendable, script: AppScript): void {
    if (!this.#wouldLoad(command)) return
    this.#pinned++
    this.#loaded.add(script)
    this.#wire.request(encode('script', 'load', script.source), 1)
  }

  #addCall(lua: Lua, words: number, loaded: WeakSet<Lua>): void {
    const name = loaded.has(lua) ? `${EVALSHA}$40\r\n${lua.sha}\r\n` : EVAL + encodeWord(lua.source)
    loaded.add(lua)
    this.#wire.add(`*${words + 2 + MARKER_ARGS}\r\n${name}`)
  }

  #addScript(entries: readonly Entry[], script: AppScript, isOwn: boolean, loaded: WeakSet<Lua>): void {
    const wire = this.#wire
    const first = entries[0] as Entry
    const { args } = first.call
    const lua = isOwn ? script.wrapped() : script.sharedWrapper()
    this.#addCall(lua, 1 + entries.length * (args.length - 2) + Number(!isOwn), loaded)
    if (entries.length === 1) wire.add(afterScript(first))
    else {
      const keys = Number(args[1])
      wire.add(encodeNumber(entries.length * keys))
      for (const { call } of entries) wire.addWords(call.args.slice(2, 2 + keys))
      for (const { call } of entries) wire.addWords(call.args.slice(2 + keys))
    }
    if (!isOwn) wire.add(encodeWord(script.source))
  }

  #addCommands(entries: readonly Entry[], loaded: WeakSet<Lua>): void {
    const runs = runsOf(entries, this.#redis.protocol, this.abilities, this.guards)
    this.#addCall(BATCH, wordsIn(runs), loaded)
    addRuns(this.#wire, runs)
  }

  // Replies

  /** Reads the replies to MULTI, the probe of the marker, the calls of scripts, and EXEC. */
  #readFramed(parts: readonly Part[], replies: readonly unknown[], link: number): Outcome {
    const exec = replies.at(-1)
    if (Array.isArray(exec)) {
      const isDenied = exec.length > parts.length + 1 && exec[1] !== null && !Array.isArray(exec[1])
      return isDenied ? { type: 'unscripted', isMissing: false } : this.#read(parts, exec.slice(-parts.length), link)
    }
    if (isError(replies[0])) return this.#read(parts, replies.slice(-parts.length - 1, -1), link)
    if (!isError(exec)) return { type: 'skipped' }
    const error = [...replies, causeOf(exec)].find(isTemporary)
    return error ? { type: 'refused', error } : { type: 'unscripted', isMissing: false }
  }

  /** Reads the reply to each part. */
  #read(parts: readonly Part[], replies: readonly unknown[], link: number, isText = false): Outcome {
    const scripted = replies.filter((_, index) => !parts[index]?.isAside)
    const [first] = scripted
    const hasRun = (reply: unknown): boolean =>
      Array.isArray(reply) || (isError(reply) && RUNTIME_ERROR.test(reply.message))
    if (!scripted.some(hasRun)) {
      if (first === null) return { type: 'skipped' }
      if (isTemporary(first)) return { type: 'refused', error: first }
      const { script, isOwn } = parts[0] as Part
      if (!script || !isOwn || !isCompileError(first)) return { type: 'unscripted', isMissing: isNoScript(first) }
      script.compiles = false
      return { type: 'skipped' }
    }
    const update: unknown = Array.isArray(first) ? first.at(-1) : undefined
    // A server refuses no further write of a script that has written, so this script has had no effect.
    if (isTemporary(update)) return { type: 'refused', error: update }
    const results: unknown[] = []
    for (const [index, { entries, script, isAside, isOwn }] of parts.entries()) {
      const reply = replies[index]
      if (script && isError(reply)) reply.message = reply.message.replace(/\b[0-9a-f]{40}\b/, script.sha)
      if (!Array.isArray(reply) || isAside) {
        for (const _ of entries) results.push(reply)
        continue
      }
      if (script && isOwn) script.compiles = true
      const count = reply.length - 1
      for (let at = 0; at < count; at++)
        results.push(this.replies.decode((entries[at] as Entry).call, reply[at], isText))
      this.#noteSize(Number(reply.at(-1)), count, script)
      if (count < entries.length) return { type: 'stopped', results, link }
    }
    return {
      type: 'executed',
      results,
      isMarked: scripted.some((reply) => Array.isArray(reply) && !isError(reply.at(-1))),
    }
  }

  /** `bytes` is the size of the replies to `calls` commands, and is negative if a script has returned data without writing. */
  #noteSize(bytes: number, calls: number, script: AppScript | undefined): void {
    if (script)
      script.checksLeft = bytes < 0 || bytes > ROOM_PER_WRITE * calls ? CHECKED_CALLS : script.checksLeft - calls
    this.guards.noteBatch(Math.abs(bytes))
    this.#hasLargeRecord ||= Math.abs(bytes) > LARGE_RECORD_BYTES
    if (Math.abs(bytes) > MAX_COMMAND_BYTES) this.#wire.request(encode('eval', COLLECT_GARBAGE, 0), 1)
  }
}
