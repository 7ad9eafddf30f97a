import { type Address, formatAddress, sameAddress } from '#library/base/address.js'
import { systemClock as clock } from '#library/base/clock.js'
import { SwitchmasterError } from '#library/base/errors.js'
import { reasonOf } from '#library/base/excerpt.js'
import { sleep } from '#library/base/sleep.js'
import { asRecord } from '#library/sentinels/answer.js'
import type { Commands } from '#library/server/exchange.js'
import { type Fields, numberIn } from '#library/server/info.js'
import { hello } from '#library/switchover/announce.js'
import { askNode } from '../cluster/ask.js'
import { entryOf } from '../cluster/gather.js'
import { addressOf, type Observation, type Watched, watching } from '../cluster/observation.js'
import { type Answered, type Entry, type Unreached, visit } from '../cluster/visit.js'
import type { Promotion } from './plan.js'

const ROUND_MS = 1000
/** The scripts check a node's files before it listens. The load that follows does not count. */
const START_MS = 300_000
/** A waiting node that misses this follows once a majority of the sentinels is back. */
const FOLLOW_MS = 20_000

const NAME = 'switchmaster-recover'
const NO_SENTINEL = { ip: '127.0.0.1', runid: '0'.repeat(40) }

/**
 * Makes a sentinel name this master. It takes a hello only from a peer, so one that knows none gets a made-up sender, on a
 * port that it never dials. A second hello moves the sender to an invalid port, which removes it, and saves the file.
 */
const announcement = ({ record, sentinels }: Watched, master: Address, epoch: number): Commands => {
  const peer = sentinels.find(({ port }) => port !== '0')
  if (peer) return [hello({ peer, record }, master, epoch)]
  return [
    hello({ peer: { ...NO_SENTINEL, port: '0' }, record }, master, epoch),
    hello({ peer: { ...NO_SENTINEL, port: '65536' }, record }, master, epoch + 1),
  ]
}

const failureIn = (answer: Answered | Unreached): string | undefined => {
  if (answer.type === 'unreached') return answer.reason
  const error = answer.replies.find((reply) => reply instanceof Error && !/without a config file/.test(reply.message))
  return error === undefined ? undefined : reasonOf(error)
}

interface Parts {
  readonly observation: Observation
  readonly plan: Promotion
  readonly entries: { readonly sentinel: Entry; readonly node: Entry }
  readonly signal: AbortSignal
  readonly onStep: (text: string) => void
}

/** The new master's INFO, and what could not be done. */
interface Promoted {
  readonly info: Fields
  readonly problems: readonly string[]
}

/** Carries out a plan. If it is interrupted, `recover` can be run again. */
class Recovery {
  readonly #parts: Parts
  readonly #chosen: Address
  readonly #problems: string[] = []
  #sentinels: ReturnType<typeof watching>
  /** Closes the named connections. */
  #held = new AbortController()
  #voteEpoch: number

  constructor(parts: Parts) {
    this.#parts = parts
    this.#chosen = { host: parts.plan.chosen.host, port: parts.plan.chosen.port }
    this.#sentinels = watching(parts.observation)
    this.#voteEpoch = parts.plan.epoch
  }

  async run(): Promise<Promoted> {
    try {
      await this.#announce()
      await this.#awaitMaster()
      await this.#repointOthers()
      await this.#awaitOthers()
      return { info: (await this.#infoOf(this.#chosen)) ?? {}, problems: this.#problems }
    } finally {
      this.#held.abort()
    }
  }

  async #announce(): Promise<void> {
    const { observation, plan, onStep } = this.#parts
    const vote = plan.chosen.isRunning ? [] : [this.#nextVote()]
    const failures = await Promise.all(
      this.#sentinels.map(async (sentinel) => {
        const commands = [...announcement(sentinel.says, this.#chosen, plan.epoch), ...vote]
        const answer = await this.#tell(sentinel, [...commands, ['SENTINEL', 'MASTER', observation.name]])
        const named = answer.type === 'answered' ? addressOf(asRecord(answer.replies.at(-1))) : undefined
        if (sameAddress(named, this.#chosen)) return undefined
        return `sentinel ${formatAddress(sentinel)} did not accept the new master (${failureIn(answer) ?? 'it ignored the hello'})`
      }),
    )
    this.#problems.push(...failures.filter((failure) => failure !== undefined))
    this.#sentinels = this.#sentinels.filter((_, index) => failures[index] === undefined)
    if (this.#sentinels.length === 0)
      throw new SwitchmasterError('SENTINEL_NOT_PERMITTED', `nothing was promoted: ${this.#problems.join('; ')}`)
    onStep(`the reachable sentinels name ${formatAddress(this.#chosen)}, at epoch ${plan.epoch}`)
  }

  /**
   * The sentinels would replace a master that does not listen yet, with a replica that has less data. One that has voted
   * for another starts no failover for twice failover-timeout, which unlike a changed setting ends by itself.
   */
  #nextVote(): string[] {
    const { host, port } = this.#chosen
    return ['SENTINEL', 'IS-MASTER-DOWN-BY-ADDR', host, String(port), String(++this.#voteEpoch), NAME]
  }

  /** Renews the connections whose name lets the waiting nodes start. Throws if the sentinels have chosen another master. */
  async #hold(more: Commands = []): Promise<void> {
    const { observation, plan } = this.#parts
    const { host, port } = this.#chosen
    const commands = [
      ['SENTINEL', 'MASTER', observation.name],
      ['CLIENT', 'SETNAME', `${NAME},${host}:${port}`],
      ...more,
    ]
    const previous = this.#held
    this.#held = new AbortController()
    const answers = await Promise.all(this.#sentinels.map((one) => this.#tell(one, commands, this.#held.signal)))
    previous.abort()
    for (const answer of answers) {
      const record = asRecord(answer.type === 'answered' ? answer.replies[0] : undefined)
      if ((numberIn(record, 'config-epoch') ?? 0) > plan.epoch && !sameAddress(addressOf(record), this.#chosen))
        throw new SwitchmasterError(
          'FAILOVER_IN_PROGRESS',
          `the sentinels have made ${formatAddress(addressOf(record))} the master in the meantime: run switchmaster status`,
        )
    }
  }

  async #awaitMaster(): Promise<void> {
    const { onStep, signal } = this.#parts
    const address = formatAddress(this.#chosen)
    for (let deadline = clock.now() + START_MS; clock.now() < deadline; await sleep(clock, ROUND_MS, signal)) {
      const info = await this.#infoOf(this.#chosen)
      if (info && info.loading !== '1') {
        if (info.role !== 'master') await this.#promote()
        return onStep(`${address} is the master`)
      }
      await this.#hold(info ? [] : [this.#nextVote()])
      if (info) deadline = clock.now() + START_MS
      onStep(info ? `${address} is loading its data` : `waiting for ${address} to start`)
    }
    throw new SwitchmasterError(
      'MASTER_UNREACHABLE',
      `${address} has not started: read its log, and run recover again as the sentinels' user default, or as the one ` +
        'that the server scripts use',
    )
  }

  async #promote(): Promise<void> {
    const failure = failureIn(await visit(this.#chosen, this.#parts.entries.node, [['REPLICAOF', 'NO', 'ONE']]))
    if (failure)
      throw new SwitchmasterError(
        'NOT_A_MASTER',
        `${formatAddress(this.#chosen)} was not promoted (${failure}): correct that, and run recover again`,
      )
    await this.#change(this.#chosen, 'has not saved its role', [['CONFIG', 'REWRITE']])
  }

  async #repointOthers(): Promise<void> {
    const { host, port } = this.#chosen
    const others = this.#parts.plan.copies.filter((copy) => copy.isRunning && !sameAddress(copy, this.#chosen))
    await Promise.all(
      others.map((node) =>
        this.#change(node, 'was not repointed and saved', [
          ['REPLICAOF', host, String(port)],
          ['CONFIG', 'REWRITE'],
          // As after a failover, its clients have to look for the master again.
          ...(node.wasMaster ? [['CLIENT', 'KILL', 'TYPE', 'normal']] : []),
        ]),
      ),
    )
  }

  async #awaitOthers(): Promise<void> {
    const { plan, onStep, signal } = this.#parts
    let waiting = plan.copies.filter((copy) => !copy.isRunning && !sameAddress(copy, this.#chosen))
    for (const deadline = clock.now() + FOLLOW_MS; waiting.length > 0 && clock.now() < deadline;) {
      await this.#hold()
      onStep(`waiting for ${waiting.map(formatAddress).join(', ')} to follow`)
      await sleep(clock, ROUND_MS, signal)
      const infos = await Promise.all(waiting.map((node) => this.#infoOf(node)))
      waiting = waiting.filter((_, index) => infos[index] === undefined)
    }
    for (const node of waiting) onStep(`${formatAddress(node)} follows once a majority of the sentinels is back`)
  }

  async #change(node: Address, otherwise: string, commands: Commands): Promise<void> {
    const failure = failureIn(await visit(node, this.#parts.entries.node, commands))
    if (failure) this.#problems.push(`${formatAddress(node)} ${otherwise} (${failure})`)
  }

  async #infoOf(node: Address): Promise<Fields | undefined> {
    const { seen } = await askNode(node, this.#parts.entries.node)
    return seen.type === 'answered' ? seen.info : undefined
  }

  #tell(sentinel: Address, commands: Commands, hold?: AbortSignal): Promise<Answered | Unreached> {
    const { observation, entries } = this.#parts
    return visit(sentinel, entryOf(observation, sentinel, entries.sentinel), commands, hold)
  }
}

export const promote = (parts: Parts): Promise<Promoted> => new Recovery(parts).run()
