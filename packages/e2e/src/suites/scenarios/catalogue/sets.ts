import type { Scenario } from '../scenario.js'
import { KIND_SCENARIOS, type KindScenario } from './kind.js'
import { SCENARIOS } from './local.js'

/** What tells clients apart in half a minute each. */
export const CORE: readonly string[] = ['master-killed', 'master-frozen', 'planned-failover']

/** What tells clusters apart as well, in about a minute each. */
export const KIND_CORE: readonly string[] = ['master-killed', 'master-deleted', 'planned-failover', 'node-drained']

/** The scenarios of these names, in their own order; `core` and `all` are sets of them. */
const named = <Some extends { readonly name: string }>(
  names: readonly string[],
  known: readonly Some[],
  core: readonly string[],
): readonly Some[] => {
  const all = known.map(({ name }) => name)
  const wanted = new Set(names.flatMap((name) => (name === 'all' ? all : name === 'core' ? core : [name])))
  const unknown = [...wanted].find((name) => !all.includes(name))
  if (unknown !== undefined) {
    throw new Error(`Unknown scenario ${unknown}. Use core, all, or a name from switchmaster-e2e list.`)
  }
  return known.filter(({ name }) => wanted.has(name))
}

/** Throws where there is no such scenario. */
export const scenariosNamed = (names: readonly string[]): readonly Scenario[] => named(names, SCENARIOS, CORE)

/** The same for those on Kubernetes. */
export const kindScenariosNamed = (names: readonly string[]): readonly KindScenario[] =>
  named(names, KIND_SCENARIOS, KIND_CORE)
