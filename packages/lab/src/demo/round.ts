import { setTimeout as sleep } from 'node:timers/promises'
import { readFinalState } from '@switchmaster/e2e'
import { WRITERS } from '@switchmaster/e2e/internal'
import { type Fault, PLACE } from './faults.js'
import { Feed } from './feed.js'
import { lineUp } from './line-up.js'
import { type NameOf, narrateTopology } from './narrate.js'
import { observe } from './observe.js'
import type { RoundOptions } from './options.js'
import { type Outcome, outcomeOf } from './outcome.js'
import { LEAD_MS } from './picture.js'
import { type Bounds, showBounds } from './reports.js'
import { Watch } from './watch.js'

/** What a fault meant to each client, and the losses that the clients reported. */
export interface RoundResult {
  readonly outcomes: readonly Outcome[]
  readonly reports: readonly (Bounds & { readonly client: string })[]
}

/** Lets the clients go through a fault together, and says what it meant to each of them. */
export const runRound = async (fault: Fault, options: RoundOptions): Promise<RoundResult> => {
  const { cluster, screen, signal } = options
  const { master } = cluster
  const feed = new Feed(screen)
  const nameOf: NameOf = (address) =>
    cluster.nodes.find(({ host, port }) => `${host}:${port}` === address)?.name ?? address
  const reports: RoundResult['reports'][number][] = []
  const { contenders, topology } = lineUp(
    cluster,
    fault.name,
    fault.partitionMs ? await cluster.place(PLACE) : undefined,
    (client, report) => {
      reports.push({ ...report, client })
      feed.say(performance.now(), client, `writes-lost: ${showBounds(report)} acknowledged writes`)
    },
  )
  await using _clients = {
    [Symbol.asyncDispose]: async () => void (await Promise.all(contenders.map((contender) => contender.stop()))),
  }
  using _narration = narrateTopology(topology, nameOf, (text) => feed.say(performance.now(), 'topology', text))
  using watch = new Watch(
    options,
    contenders,
    Math.min(fault.observeMs, options.observeAtMostMs) + (fault.partitionMs ?? 0),
  )

  watch.phase = `warming up with ${WRITERS} writers per client`
  await Promise.all(contenders.map((contender) => contender.warmUp(signal)))
  await sleep(LEAD_MS, undefined, { signal })

  watch.phase = 'waiting until the clients write to the new master'
  watch.begin()
  const faultAt = performance.now()
  await observe(fault, { options, contenders, feed, nameOf })

  watch.freeze()
  watch.phase = 'waiting for the cluster to recover'
  const histories = await Promise.all(contenders.map((contender) => contender.stop()))
  await fault.heal?.(cluster, master)
  await cluster.waitHealthy({ hurry: true, signal })

  watch.phase = 'reading the data back'
  const finals = await Promise.all(contenders.map(({ key }) => readFinalState(cluster, key)))
  const outcomes = contenders.flatMap(({ label }, index) => {
    const history = histories[index]
    const final = finals[index]
    return history && final ? [outcomeOf(label, history, final, faultAt)] : []
  })
  watch.end(outcomes)
  return { outcomes, reports }
}
