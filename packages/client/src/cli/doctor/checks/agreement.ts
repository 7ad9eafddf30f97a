import { type Address, formatAddress, sameAddress } from '../../../base/address.js'
import { suggest } from '../../../options/typos.js'
import { numberIn } from '../../cluster/fields.js'
import { masterNames, type Observation, watching } from '../../cluster/observation.js'
import { failingOver, majorityOf, standingOf } from '../../cluster/standing.js'
import type { Case, Check } from '../check.js'
import { outsideFailover } from './outside-failover.js'
import { watchMaster, watchSettings } from './telling.js'

const NAME_THE_MASTER = watchMaster('-h {host} -p {port}', '{master_host} {master_port}')

/** What goes into that. */
const namingValues = (observation: Observation, { host, port }: Address) => ({
  master_host: host,
  master_port: port,
  ...watchSettings(observation),
})

export const failoverUnderWay: Check = {
  code: 'failover-under-way',
  trigger: 'A sentinel has the flag `failover_in_progress` on the master.',
  // Not a note: what else is wrong is not looked for meanwhile, and a replica that gets no link makes it last for minutes.
  severity: 'warning',
  means:
    'The sentinels are replacing the master. Until they are done, nodes and sentinels contradict each other, and what is wrong with that is not examined.',
  cure: 'Wait some ten seconds, and look again. Where it goes on, a replica gets no link to the new master, and its log says why:',
  command: 'switchmaster doctor',
  find: (observation) =>
    failingOver(observation)
      .slice(0, 1)
      .map(({ host, port }) => ({ host, port, found: 'This sentinel leads a failover at this moment.' })),
}

export const sentinelsDisagree: Check = {
  code: 'sentinels-disagree',
  trigger: 'A sentinel reports another master than the configuration with the highest epoch.',
  severity: 'critical',
  means: 'Clients that ask this sentinel go to a node that is not the master, and it cannot help to elect a new one.',
  cure: 'Make it forget its state and monitor the right master, with the settings of the other sentinels:',
  command: `redis-cli -h {host} -p {port} SENTINEL REMOVE {name} && ${NAME_THE_MASTER}`,
  find: outsideFailover((observation) => {
    const { master, epoch } = standingOf(observation)
    if (master === undefined) return []
    return watching(observation)
      .filter(({ says }) => !sameAddress(says.master, master))
      .map(({ host, port, says }) => ({
        host,
        port,
        found: `It names ${formatAddress(says.master)} (epoch ${numberIn(says.record, 'config-epoch') ?? 0}), the others ${formatAddress(master)} (epoch ${epoch}).`,
        values: namingValues(observation, master),
      }))
  }),
}

export const nameUnknown: Check = {
  code: 'name-unknown',
  trigger:
    'A sentinel does not monitor a master of the configured name. The finding lists the names that it does monitor.',
  severity: 'critical',
  means: 'This sentinel watches another master, or none: it has no vote, and clients that ask it find nothing.',
  cure: 'Make it monitor the master:',
  command: NAME_THE_MASTER,
  variants: {
    misspelt: {
      when: 'If no sentinel knows the name, and they monitor other masters',
      means:
        'No sentinel monitors a master of this name, so it is probably misspelt. Clients that use it find no master.',
      cure: 'Correct --name, REDIS_SENTINEL_MASTER_NAME or the name in the URL:',
      command: 'switchmaster doctor --name {known_name}',
    },
    unmonitored: {
      when: 'If the sentinels list no master at all',
      means: 'No sentinel monitors a master of this name. Clients find no master, and no failover can happen.',
      cure: 'Check the name. If it is right, make every sentinel monitor the master, with auth-pass if that has a password:',
      command: watchMaster('-h {host} -p {port}', 'MASTER-HOST MASTER-PORT'),
    },
  },
  find: (observation) => {
    const { name, sentinels } = observation
    const { master } = standingOf(observation)
    const names = masterNames(observation)
    const likely = suggest(name, names) ?? names[0]
    const advice = (): Pick<Case, 'values' | 'variant'> => {
      if (master) return { values: namingValues(observation, master) }
      if (likely !== undefined) return { variant: 'misspelt', values: { known_name: likely } }
      return { variant: 'unmonitored', values: { ...watchSettings(observation), quorum: majorityOf(sentinels.length) } }
    }
    return sentinels.flatMap(({ host, port, seen }) => {
      if (seen.type !== 'answered' || seen.watches || seen.refused.includes('SENTINEL GET-MASTER-ADDR-BY-NAME'))
        return []
      const others = seen.masters?.length ? ` It monitors ${seen.masters.map((one) => `'${one}'`).join(', ')}.` : ''
      return [{ host, port, found: `It does not know a master called '${name}'.${others}`, ...advice() }]
    })
  },
}
