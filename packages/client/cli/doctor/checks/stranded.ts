import { excerpt } from '#library/base/excerpt.js'
import { masterNode } from '../../cluster/standing.js'
import type { Check } from '../check.js'
import { SHOWN_ELEMENTS } from '../holding-lists.js'

const SHOWN_CHARACTERS = 60

const describe = (elements: readonly string[]): string => {
  const shown = elements.slice(0, SHOWN_ELEMENTS).map((element) => `'${excerpt(element, SHOWN_CHARACTERS)}'`)
  return `${shown.join(', ')}${elements.length > SHOWN_ELEMENTS ? ' and more' : ''}`
}

export const elementStranded: Check = {
  code: 'element-stranded',
  trigger:
    'An element that a waiting `BLPOP` or `BRPOP` has taken stays in its ' +
    '[holding list](runbook.md#a-job-is-stranded) on the master for a second.',
  severity: 'warning',
  means: 'A process has stopped or lost its connection during a BLPOP or BRPOP. No other worker receives the element.',
  cure: 'Return it to its queue, unless its job has run (docs/runbook.md#a-job-is-stranded). Show it in full:',
  command: 'redis-cli -h {host} -p {port} -n {db} LRANGE {list} 0 -1',
  find: (observation) => {
    const master = masterNode(observation)
    if (master === undefined) return []
    return (observation.holdingLists?.stranded ?? []).map(({ db, key, elements }) => ({
      host: master.host,
      port: master.port,
      found: `The list ${key} in database ${db} holds ${describe(elements)}.`,
      values: { db, list: key },
    }))
  },
}
