import type { Check, Evidence } from './evidence.js'
import { named } from './names.js'

const sameList = (a: readonly string[], b: readonly string[]): boolean =>
  a.length === b.length && a.every((id, index) => id === b[index])

/**
 * Whether the cluster has healed: one master, replicas that follow it and have caught up, sentinels of one mind and epoch.
 */
export const healed = ({ final, problems = [] }: Evidence): Check => {
  const behind = (final.behind ?? []).map((name) => `${name} has not caught up`)
  const wrong = [...problems, ...behind]
  return {
    ...named('health'),
    passed: wrong.length === 0,
    expected: 'healthy',
    found: wrong.length === 0 ? 'healthy' : wrong.join('; '),
  }
}

/** Whether every data node holds the same ids in the same order, once the cluster has healed. */
export const converged = ({ final }: Evidence): Check => {
  const { digests = {} } = final
  const different = [
    ...Object.entries(final.byNode)
      .filter(([, ids]) => !sameList(ids, final.survivors))
      .map(([name, ids]) => `${name} has a list of length ${ids.length}`),
    ...Object.entries(digests)
      .filter(([, digest]) => digest !== digests[final.master])
      .map(([name]) => `${name} has a different digest`),
  ]
  return {
    ...named('convergence'),
    passed: different.length === 0,
    expected: `the same ${final.survivors.length} ids as ${final.master}`,
    found: different.length === 0 ? 'identical' : different.join(', '),
  }
}
