// The parts of the release check. Each suite runs with default and durable clients, on plain servers and with the server scripts.

export const REPORT_FOLDER = 'release-report'
export const MAX_SCALE = 10

/** Older seeds lack some classes of the fault fuzzer, and the tests in the repository use them. */
export const MIN_SEED = 40_000_000
/** Each part has its own seeds, so that it repeats alone as it ran in the whole check. */
const SEEDS_PER_PART = 10_000

const field =
  (network) =>
  ({ isDurable, seed, report }) => [
    ['e2e', 'field', '--network', network, '--seed', String(seed), '--report', report].concat(
      isDurable ? ['--client-options', '{"durable":true}'] : [],
    ),
  ]

/** Each suite returns its commands, as an npm script with arguments. */
const SUITES = {
  explorer: ({ isDurable, seeds, report }) => {
    const explore = (count, ...flags) => [
      'e2e',
      'explore',
      ...seeds(count),
      '--jobs',
      '3',
      '--report',
      report,
      ...flags,
    ]
    // A seed also draws the client's options, and only about one in nine draws the defaults.
    return isDurable ? [explore(60, '--durable', 'true')] : [explore(60), explore(30, '--default-options')]
  },
  differential: ({ isDurable, hasScripts, seeds }) => {
    const modes = isDurable ? ['durable', 'faults', 'combined-faults'] : ['default', 'combined']
    const commands = modes.map((mode) => ['differential', '--mode', mode, ...seeds(100)])
    // The test for harm has no failover, and 210 consecutive seeds contain each of its combinations.
    return isDurable || hasScripts ? commands : [...commands, ['differential', '--mode', 'harm', ...seeds(210)]]
  },
  'field-near': field('near'),
  'field-distant': field('distant'),
  neighbours: ({ isDurable }) => [['neighbours', ...(isDurable ? ['--durable'] : [])]],
}

const PARTS = Object.keys(SUITES).flatMap((suite) =>
  ['default', 'durable'].flatMap((client) =>
    ['plain', 'scripts'].map((servers) => ({ name: `${suite}-${client}-${servers}`, suite, client, servers })),
  ),
)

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
    const seeds = (count) => ['--seeds', `${seed}-${seed + count * scale - 1}`]
    const [isDurable, hasScripts] = [client === 'durable', servers === 'scripts']
    const commands = SUITES[suite]({ isDurable, hasScripts, seed, seeds, report: `${REPORT_FOLDER}/${name}-${seed}` })
    return { name, commands: commands.map((command) => (hasScripts ? [...command, '--hooks'] : command)) }
  })
}
