import type { NodeSample } from '../../clusters/sample.js'

/** What a node is: `stale` is a master that another one has replaced, `silent` one that is dead or frozen. */
export type Role = 'master' | 'stale' | 'replica' | 'silent'

export interface RoleSpan {
  readonly role: Role
  readonly at: number
  readonly until: number
}

/** Nodes are asked every 50 ms, on a busy machine less often. */
const SILENT_MS = 300

/** When each node has become master: at its first word as one after another word, or at its very first. */
const risesOf = (samples: readonly NodeSample[]): readonly Pick<NodeSample, 'node' | 'at'>[] => {
  const roles = new Map<string, NodeSample['role']>()
  return samples.filter(({ node, role }) => {
    const before = roles.get(node)
    roles.set(node, role)
    return role === 'master' && before !== 'master'
  })
}

/** The roles that a node has had, one after the other, by what it said of itself. */
export const rolesOf = (name: string, samples: readonly NodeSample[], end: number): readonly RoleSpan[] => {
  const spans: RoleSpan[] = []
  const rises = risesOf(samples)
  const add = (role: Role, at: number, until: number): void => {
    const last = spans.at(-1)
    if (last?.role === role) spans[spans.length - 1] = { ...last, until }
    else spans.push({ role, at, until })
  }
  const own = samples.filter(({ node }) => node === name)
  for (const [index, { at, role }] of own.entries()) {
    const next = own[index + 1]?.at ?? end
    const latest = rises.findLast((rise) => rise.at <= at)
    const until = next - at > SILENT_MS ? at : next
    add(role === 'slave' ? 'replica' : latest?.node !== name ? 'stale' : 'master', at, until)
    if (until < next) add('silent', until, next)
  }
  return spans
}
