import { isIP } from 'node:net'
import { type Address, sameAddress } from '../base/address.js'
import type { ConnectedReplica } from '../server/replication.js'
import type { KnownReplica } from './known-replicas.js'
import { isEligible, type Standing } from './promotable.js'

/** What a replica has said of itself. Both fields are `undefined` if it could not be asked. */
export interface SelfReport {
  readonly runId: string | undefined
  readonly priority: number | undefined
}

type Connected = Pick<ConnectedReplica, 'address' | 'offset'>

/** Whether these can be a host name and the IP address of one server. */
const mayBeAliases = (a: Address, b: Address): boolean =>
  a.port === b.port && (isIP(a.host) === 0) !== (isIP(b.host) === 0)

/** The master keeps the broken link of a replica that has reconnected until that link times out. */
const withoutStaleLinks = (connected: readonly Connected[]): Connected[] =>
  connected
    .toSorted((a, b) => b.offset - a.offset)
    .filter(({ address }, i, all) => all.findIndex((other) => sameAddress(other.address, address)) === i)

/**
 * Pairs the replicas that the sentinels know with those that are connected to the master, so that each appears once. The
 * two can name a server differently. `ask` returns `undefined` while the replica's answer is outstanding.
 */
export const standingsOf = (
  known: readonly KnownReplica[],
  connected: readonly Connected[],
  ask: (address: Address) => SelfReport | undefined,
): Standing[] => {
  const standings: Standing[] = []
  let unpaired = known
  const add = (address: Address, offset: number | undefined, priority: number | undefined, twin?: KnownReplica) => {
    standings.push({ address, offset, priority, isListed: twin?.isListed ?? false, isDown: twin?.isDown ?? false })
    // The sentinels can list one server under two addresses.
    if (twin) unpaired = unpaired.filter((other) => other !== twin && !(twin.runId && other.runId === twin.runId))
  }

  const strangers: Connected[] = []
  for (const { address, offset } of withoutStaleLinks(connected)) {
    const twin = unpaired.find(({ announced }) => sameAddress(announced, address))
    if (twin) add(address, offset, twin.priority ?? ask(address)?.priority, twin)
    else strangers.push({ address, offset })
  }

  const unidentified: Connected[] = []
  for (const { address, offset } of strangers) {
    const report = ask(address)
    const twin = report?.runId ? unpaired.find(({ runId }) => runId === report.runId) : undefined
    if (twin || !report) add(address, offset, twin?.priority, twin)
    else unidentified.push({ address, offset })
  }

  // Without this guess, a replica whose two names cannot be compared would be missing for ever.
  for (const { address, offset } of unidentified) {
    const report = ask(address)
    const twin = unpaired.find(
      ({ announced, runId, isDown }) => !isDown && !(runId && report?.runId) && mayBeAliases(announced, address),
    )
    add(address, offset, report?.priority, twin)
  }

  for (let twin = unpaired[0]; twin; twin = unpaired[0]) add(twin.announced, undefined, twin.priority, twin)
  return standings
}

export const NOT_ASKED: SelfReport = { runId: undefined, priority: undefined }

/** The offset that every promotable replica has acknowledged; -1 if one of them is not connected, or there is none. */
export const confirmedOffset = (known: readonly KnownReplica[], connected: readonly Connected[]): number => {
  const promotable = standingsOf(known, connected, () => NOT_ASKED).filter(isEligible)
  return promotable.length > 0 ? Math.min(...promotable.map(({ offset }) => offset ?? -1)) : -1
}
