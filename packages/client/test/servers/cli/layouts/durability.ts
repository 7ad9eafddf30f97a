import type { Random } from '../../../../../e2e/src/base/random.js'
import type { Layout } from './layout.js'

const PERSISTENCE = {
  everysec: { appendfsync: 'everysec' },
  always: { appendfsync: 'always' },
  snapshots: { appendonly: 'no' },
  nothing: { appendonly: 'no', save: '""' },
} as const

/** Draws the persistence, the supervisor and the application's `durable`. It returns what the manual advises against. */
export const drawDurability = (layout: Layout, random: Random): string[] => {
  const { nodes } = layout
  const persistence = random.pick([
    'everysec',
    'everysec',
    'everysec',
    'always',
    'always',
    'snapshots',
    'nothing',
  ] as const)
  for (const { config } of nodes) Object.assign(config, PERSISTENCE[persistence])
  layout.isSupervised = random.chance(0.4)
  const mistakes = persistence === 'snapshots' || persistence === 'nothing' ? [`persists ${persistence}`] : []
  if (random.chance(0.45)) return mistakes

  const durable = random.pick([1, 1, 1, 1, 'majority', 2, 'all'] as const)
  layout.durable = durable
  if (random.chance(0.5)) for (const { config } of nodes) config['replica-priority'] = 100
  if (nodes.some(({ config }) => config['replica-priority'] !== 100)) mistakes.push('durable with unequal priorities')
  if (durable === 'all' || durable === nodes.length - 1) mistakes.push('durable without a spare replica')
  if (persistence === 'everysec' && !layout.isSupervised) mistakes.push('durable without the supervisor')
  return mistakes
}
