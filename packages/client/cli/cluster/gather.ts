import { isIP } from 'node:net'
import { type Address, formatAddress, sameAddress } from '#library/base/address.js'
import type { ResolvedSentinel, Secrets, Seed } from '#library/options/resolved.js'
import { translator } from '#library/sentinels/nat.js'
import { resolveSeed, systemResolver } from '#library/sentinels/seeds.js'
import type { Commands } from '#library/server/exchange.js'
import { askNode, askSentinel } from './ask.js'
import { addressOf, type NodeSeen, type Observation, type SentinelSeen } from './observation.js'
import type { Entry } from './visit.js'

interface Gathering {
  readonly resolved: Pick<ResolvedSentinel, 'seeds' | 'masterName' | 'readSecrets' | 'ioredis'>
  /** How long any one server may take, in milliseconds, connecting included. */
  readonly limitMs: number
  /** How one data node is asked. */
  readonly ask?: typeof askNode
  /** What each sentinel is told beside that, to see whether this user may. Default: nothing. */
  readonly tries?: Commands
  /** Gives up at once when it is aborted. */
  readonly signal?: AbortSignal
}

/** Nobody has that many; a sentinel that makes them up is to cost no more than this. */
const MOST_SERVERS = 200

/** How each kind of server is connected to. */
export const entries = (
  secrets: Secrets,
  common: Pick<Entry, 'translate' | 'limitMs' | 'signal'>,
): { readonly sentinel: Entry; readonly node: Entry } => {
  const { username, password, tls, sentinelUsername, sentinelPassword, sentinelTLS } = secrets
  return {
    sentinel: { username: sentinelUsername, password: sentinelPassword, tls: sentinelTLS, ...common },
    node: { username, password, tls, ...common },
  }
}

const verifying = (servername: string | undefined, entry: Entry): Entry =>
  entry.tls && servername && isIP(servername) === 0 ? { ...entry, tls: { servername, ...entry.tls } } : entry

/** How to reach an observed sentinel again. Its certificate may have only the name of the seed that led to it. */
export const entryOf = ({ sentinels }: Observation, sentinel: Address, entry: Entry): Entry =>
  verifying(sentinels.find((one) => sameAddress(one, sentinel))?.servername, entry)

/**
 * Asks every sentinel and every data node that one of them names, each as soon as it is known, so that a frozen one
 * holds up nobody. Takes little longer than `limitMs`. Never rejects for what a server does.
 */
export const gather = async ({
  resolved,
  limitMs,
  ask = askNode,
  tries = [],
  signal,
}: Gathering): Promise<Observation> => {
  const { masterName: name, seeds } = resolved
  const translate = translator(resolved.ioredis.natMap)
  const entry = entries(resolved.readSecrets(), { translate, limitMs, signal })
  const sentinels = new Map<string, SentinelSeen | undefined>()
  const nodes = new Map<string, NodeSeen | undefined>()

  const toNode = async (address: Address): Promise<void> => {
    const key = formatAddress(address)
    if (nodes.has(key) || nodes.size >= MOST_SERVERS) return
    nodes.set(key, undefined)
    nodes.set(key, await ask(address, entry.node))
  }
  const toSentinel = async (address: Address, seed?: Seed): Promise<void> => {
    const key = formatAddress(address)
    if (sentinels.has(key) || sentinels.size >= MOST_SERVERS) return
    sentinels.set(key, undefined)
    const servername = seed?.servername ?? seed?.host
    const sentinel = await askSentinel(address, name, verifying(servername, entry.sentinel), tries)
    sentinels.set(key, { ...sentinel, seed: seed && formatAddress(seed), servername })
    const watched = sentinel.seen.type === 'answered' ? sentinel.seen.watches : undefined
    if (watched === undefined) return
    await Promise.all([
      ...watched.sentinels.map((other) => toSentinel(addressOf(other))),
      ...[watched.master, addressOf(watched.record), ...watched.replicas.map(addressOf)].map(toNode),
    ])
  }
  const toSeed = async (seed: Seed): Promise<void> => {
    try {
      const endpoints = await resolveSeed(seed, 0, systemResolver)
      await Promise.all(endpoints.map((endpoint) => toSentinel(endpoint, seed)))
    } catch (error) {
      const reason = error instanceof Error ? error.message : String(error)
      const { host, port } = seed
      sentinels.set(formatAddress(seed), { host, port, seen: { type: 'unreached', layer: 'name', reason } })
    }
  }
  await Promise.all(seeds.map(toSeed))
  const there = <T>(map: ReadonlyMap<string, T | undefined>): T[] =>
    [...map.values()].filter((one) => one !== undefined)
  return { name, sentinels: withoutAliases(there(sentinels)), nodes: there(nodes) }
}

/**
 * Lists each sentinel once, under the address that its peers know, because a seed may be a Service or have several
 * addresses. One reachable address per seed is enough: `localhost` has two, and a sentinel seldom listens on both.
 */
export const withoutAliases = (sentinels: readonly SentinelSeen[]): SentinelSeen[] => {
  const named = new Set(
    sentinels.flatMap(({ seen }) =>
      seen.type === 'answered' && seen.watches ? seen.watches.sentinels.map(addressOf).map(formatAddress) : [],
    ),
  )
  const isNamed = (address: Address): boolean => named.has(formatAddress(address))
  const isSpare = ({ seed, seen }: SentinelSeen): boolean =>
    seen.type === 'unreached' &&
    seed !== undefined &&
    sentinels.some((other) => other.seed === seed && other.seen.type === 'answered')
  const processes = new Set<string>()
  return [...sentinels]
    .sort((a, b) => Number(isNamed(b)) - Number(isNamed(a)))
    .filter((sentinel) => {
      if (sentinel.seen.type === 'unreached') return isNamed(sentinel) || !isSpare(sentinel)
      const process = sentinel.seen.info.run_id
      if (process === undefined) return true
      return !processes.has(process) && processes.add(process)
    })
    .sort((a, b) => formatAddress(a).localeCompare(formatAddress(b), 'en'))
}
