// The parts of the release check. Each suite can run with the default client and with `durable: false`, on plain servers and with the
// server scripts.
import { readFileSync } from 'node:fs'
import { availableParallelism } from 'node:os'
import { join } from 'node:path'
import { root } from '../setup/paths.mjs'

export const REPORT_FOLDER = 'release-report'
export const MAX_SCALE = 10

/** Older seeds lack some classes of the fault fuzzer, and the tests in the repository use them. */
export const MIN_SEED = 40_000_000
/** Each part has its own seeds, so that it repeats alone as it ran in the whole check. */
const SEEDS_PER_PART = 10_000

/**
 * On plain servers, a schedule in real time mostly waits for their timers, so five fit on two cores. The hooks of one failover
 * start many processes, and miss their deadlines without CPU to spare. A simulated schedule never waits.
 */
const jobsFor = ({ hasScripts }) => Math.max(hasScripts ? 1 : 5, availableParallelism())

/** Failures with a shorter value, which the explorer also draws, can be Sentinel's own. */
const [, DOWN_AFTER_MS] = /down-after-milliseconds mymaster (\d+)/.exec(
  readFileSync(join(root, 'server/sentinel.conf'), 'utf8'),
)

const field =
  (network) =>
  ({ isDurable, seed, report }) => [
    ['e2e', 'field', '--network', network, '--seed', String(seed), '--report', report].concat(
      isDurable ? ['--client-options', '{"durable":"preferred"}'] : [],
    ),
  ]

const explore = (part, count, jobs = jobsFor(part)) => {
  const { isDurable, seeds, report } = part
  const command = (times, ...flags) => [
    'e2e',
    'explore',
    ...seeds(times),
    '--jobs',
    String(jobs),
    '--report',
    report,
    '--down-after',
    DOWN_AFTER_MS,
    // Shrinking one schedule can take half an hour.
    '--no-shrink',
    ...flags,
  ]
  // A seed also draws the client's options, and only about one in nine draws the defaults.
  return [
    command(count / 2, ...(isDurable ? ['--durable', 'true'] : [])),
    command(count / 2, ...(isDurable ? ['--durable', 'preferred'] : []), '--default-options'),
  ]
}

const differential = ({ isDurable, seeds }, count) =>
  (isDurable ? ['durable', 'faults', 'combined-faults'] : ['default', 'combined']).map((mode) => [
    'differential',
    '--mode',
    mode,
    ...seeds(count),
  ])

/**
 * Each suite returns its commands, as an npm script with arguments. The simulation has the volume. The others run in real time,
 * for what it lacks: the scripts, load, TLS, DNS and disks.
 */
const SUITES = {
  explorer: (part) => explore(part, part.hasScripts ? 48 : 16),
  differential: (part) => {
    // The test for harm has no failover, and 913 consecutive seeds contain each of its combinations.
    const harm = !part.isDurable || part.hasScripts ? [] : [['differential', '--mode', 'harm', ...part.seeds(913)]]
    // A run fails if one of its ten faults never hits a command, and three programs for each fault are too few to rule that out.
    return [...differential(part, part.isDurable ? 60 : 30), ...harm]
  },
  'field-near': field('near'),
  'field-distant': field('distant'),
  neighbours: ({ isDurable }) => [['neighbours', ...(isDurable ? ['--durable'] : [])]],
  simulation: (part) =>
    [...explore(part, 500, availableParallelism()), ...differential(part, 100)].map((command) => [
      ...command,
      '--simulate',
    ]),
  'slow-data': (part) => explore(part, part.hasScripts ? 24 : 8).map((command) => [...command, '--slow-data']),
}

const PARTS = Object.keys(SUITES).flatMap((suite) =>
  ['nondurable', 'default'].flatMap((client) =>
    ['plain', 'scripts'].map((servers) => ({ name: `${suite}-${client}-${servers}`, suite, client, servers })),
  ),
)

/**
 * A release takes about three hours on two cores, and leaves the other parts to the nightly run. Two combinations come first: `durable: false` on
 * plain servers, which has the least protection, and the default with the scripts, which the manual recommends.
 */
export const RELEASE_PREFIXES = [
  'explorer',
  'differential-nondurable-plain',
  'differential-default',
  'field-near-default-scripts',
  'field-distant-nondurable-plain',
  // This part also has a failover with the hook.
  'neighbours-nondurable-plain',
  'neighbours-default-scripts',
  'simulation-nondurable-plain',
  'simulation-default',
  // Slow data mainly tests the scripts' waits.
  'slow-data-nondurable-scripts',
  'slow-data-default-scripts',
]

/**
 * Returns the parts whose names begin with one of `prefixes`, or all without any.
 *
 * @param {{ prefixes: string[], seed: number, scale: number }} options
 * @returns {{ name: string, commands: string[][] }[]}
 */
export function selectParts({ prefixes, seed: firstSeed, scale }) {
  const unknown = prefixes.find((prefix) => !PARTS.some(({ name }) => name.startsWith(prefix)))
  if (unknown !== undefined) throw new Error(`No part begins with '${unknown}'. --list shows them all.`)
  return PARTS.flatMap(({ name, suite, client, servers }, index) => {
    if (prefixes.length > 0 && !prefixes.some((prefix) => name.startsWith(prefix))) return []
    const seed = firstSeed + index * SEEDS_PER_PART
    let nextSeed = seed
    const seeds = (count) => {
      nextSeed += count * scale
      return ['--seeds', `${nextSeed - count * scale}-${nextSeed - 1}`]
    }
    const [isDurable, hasScripts] = [client === 'default', servers === 'scripts']
    const commands = SUITES[suite]({ isDurable, hasScripts, seed, seeds, report: `${REPORT_FOLDER}/${name}-${seed}` })
    return { name, commands: commands.map((command) => (hasScripts ? [...command, '--hooks'] : command)) }
  })
}
