import { type Address, formatAddress } from '../base/address.js'
import type { Listed } from './answer.js'

/** Where a sentinel can be reached, and the name it was given as, for TLS to verify. */
export interface Endpoint extends Address {
  readonly servername?: string | undefined
}

/** One connection to a sentinel, as far as the choice of connections is concerned. */
export interface Member {
  readonly endpoint: Endpoint
  readonly link:
    | { readonly type: 'connecting' | 'down' }
    | { readonly type: 'up'; readonly runId: string | undefined; readonly isSubscribed: boolean }
  /** The other sentinels that this one listed last. */
  readonly listed: readonly Listed[]
}

/** A sentinel that can lead a failover, but whose events this process does not receive. */
export interface UnheardSentinel extends Address {
  /** Whether there is no connection to the sentinel, or its user lacks the SUBSCRIBE permission. */
  readonly reason: 'unreachable' | 'may-not-subscribe'
}

/** Who counts among the sentinels, and who of them is not heard. */
export interface Members {
  /** The sentinels there are, each once, reached or not: what a majority is a majority of. */
  readonly voters: readonly string[]
  /** Sentinels whose events do not get here: a failover that they lead is not announced. */
  readonly unheard: readonly UnheardSentinel[]
}

interface Plan extends Members {
  readonly open: readonly Endpoint[]
  readonly close: readonly string[]
}

export interface MembersInput {
  readonly members: ReadonlyMap<string, Member>
  /** The seeds, as their names resolve now. */
  readonly seeds: readonly Endpoint[]
  /** Run ids that were met behind an address: a Service's address is another sentinel each time. */
  readonly aliases: ReadonlyMap<string, string>
  /** ioredis' `updateSentinels`: whether sentinels that are not seeds are used at all. */
  readonly learn: boolean
}

/** What a member is known by. */
export const endpointKey: (endpoint: Address) => string = formatAddress

const nameKey = ({ host, port, servername = host }: Endpoint): string => endpointKey({ host: servername, port })

/** Those that at least half of the lists name: one sentinel alone may make them up. */
const agreed = (lists: ReadonlyArray<readonly Listed[]>): readonly Listed[] => {
  const telling = lists.filter((list) => list.length > 0)
  const names = new Map<string, number>()
  const nameOf = ({ address, runId }: Listed): string => runId ?? endpointKey(address)
  for (const list of telling) for (const name of new Set(list.map(nameOf))) names.set(name, (names.get(name) ?? 0) + 1)
  return telling.flat().filter((listed) => (names.get(nameOf(listed)) ?? 0) * 2 >= telling.length)
}

/** How many sentinels there are by the word of those that were reached: a seed may have addresses that lead nowhere. */
const sentinelsKnown = (ups: ReadonlyArray<readonly [string, Member]>): number => {
  const others = Math.max(0, ...ups.map(([, { listed }]) => listed.length))
  return others > 0 ? others + 1 : Number.POSITIVE_INFINITY
}

/**
 * The unreachable sentinels while no reachable one lists its peers: those that were met or listed before, each once. A seed
 * that has never replied may lead nowhere, so it counts only if nothing else is known.
 */
const unlistedAndDown = (
  members: ReadonlyArray<readonly [string, Member]>,
  aliases: MembersInput['aliases'],
): Address[] => {
  const down = members.filter(([, { link }]) => link.type === 'down')
  const listed = agreed(down.map(([, member]) => member.listed))
  const met = down.flatMap(([key, { endpoint }]) =>
    aliases.has(key) ? { address: endpoint, runId: aliases.get(key) } : [],
  )
  const byId = new Map([...met, ...listed].map(({ address, runId }) => [runId ?? endpointKey(address), address]))
  if (byId.size === 0 && down.length === members.length) return down.map(([, { endpoint }]) => endpoint)
  const heard = members.flatMap(([key, { link }]) => (link.type === 'up' ? [key, link.runId] : []))
  return [...byId].flatMap(([id, address]) =>
    heard.includes(id) || heard.includes(endpointKey(address)) ? [] : address,
  )
}

/**
 * Which sentinels to connect to, which connections to give up, and who counts.
 *
 * One connection for each sentinel, though it may be known by several addresses (a seed's name, a Service, its own):
 * the run id tells. Seeds are never forgotten; a learnt sentinel is when its connection is down and no sentinel that
 * can be reached lists it any more. While none can be reached nothing is forgotten.
 */
export const plan = ({ members, seeds, aliases, learn }: MembersInput): Plan => {
  const ups = [...members].filter(([, member]) => member.link.type === 'up')
  const byRunId = new Map<string, string>()
  const duplicates = new Set<string>()
  for (const [key, { link }] of ups) {
    if (link.type !== 'up' || link.runId === undefined) continue
    if (byRunId.has(link.runId)) duplicates.add(key)
    else byRunId.set(link.runId, key)
  }

  const reachedElsewhere = (key: string, runId: string | undefined): boolean => {
    const holder = runId === undefined ? undefined : byRunId.get(runId)
    return holder !== undefined && holder !== key
  }
  const known = agreed(ups.map(([, member]) => member.listed))
  const listed = learn ? known : []
  const wanted = new Map<string, Endpoint>()
  const voters = new Set<string>(ups.map(([key]) => key).filter((key) => !duplicates.has(key)))
  for (const { address, runId } of listed) {
    const key = endpointKey(address)
    if (reachedElsewhere(key, runId)) continue
    wanted.set(key, address)
    voters.add(key)
  }
  for (const seed of seeds) {
    const key = endpointKey(seed)
    if (reachedElsewhere(key, aliases.get(key))) continue
    wanted.set(key, seed)
    // Sentinels that name no others may have been made to forget them: a seed that was met counts until one does.
    if (known.length === 0 && aliases.has(key)) voters.add(key)
  }

  const forgotten = (key: string, { link }: Member): boolean =>
    duplicates.has(key) || (ups.length > 0 && link.type === 'down' && !wanted.has(key))
  const close = [...members].filter(([key, member]) => forgotten(key, member)).map(([key]) => key)
  // A sentinel may announce the name of a seed, and only one of the two connections would be kept.
  const isOpenAlready = (endpoint: Endpoint): boolean => {
    const byName = members.get(nameKey(endpoint))
    if (endpoint.servername !== undefined) return byName !== undefined && byName.link.type !== 'down'
    const isSeed = ({ endpoint: seed, link }: Member) =>
      link.type === 'connecting' && nameKey(seed) === nameKey(endpoint)
    return [...members.values()].some(isSeed)
  }
  const open = [...wanted].flatMap(([key, endpoint]) => (members.has(key) || isOpenAlready(endpoint) ? [] : endpoint))
  // As long as nobody was reached, or nobody may be learnt, the seeds are all there is to count.
  const addresses = new Set([...voters, ...members.keys(), ...wanted.keys()])
  const counted = ups.length > 0 && learn ? voters : [...addresses].slice(0, Math.max(voters.size, sentinelsKnown(ups)))
  const unheard = new Map<string, UnheardSentinel>()
  for (const [key, { endpoint, link }] of ups) {
    if (link.type !== 'up' || link.isSubscribed || duplicates.has(key)) continue
    unheard.set(key, { host: endpoint.host, port: endpoint.port, reason: 'may-not-subscribe' })
  }
  for (const { address, runId } of known) {
    const key = endpointKey(address)
    const isHeard = reachedElsewhere(key, runId) || members.get(key)?.link.type === 'up'
    const isAwaited = learn && members.get(key)?.link.type !== 'down'
    if (!isHeard && !isAwaited) unheard.set(key, { ...address, reason: 'unreachable' })
  }
  if (known.length === 0) {
    const kept = [...members].filter(([key]) => !close.includes(key))
    for (const { host, port } of unlistedAndDown(kept, aliases))
      unheard.set(endpointKey({ host, port }), { host, port, reason: 'unreachable' })
  }
  return { open, close, voters: [...counted].filter((key) => !duplicates.has(key)), unheard: [...unheard.values()] }
}
