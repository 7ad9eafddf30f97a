import { type Address, formatAddress, sameAddress } from '#library/base/address.js'
import { suggest } from '#library/options/typos.js'
import { numberIn } from '#library/server/info.js'
import { masterNames, type Observation, watching } from '../../cluster/observation.js'
import { failingOver, majorityOf, standingOf } from '../../cluster/standing.js'
import { type Case, type Check, outsideFailover } from '../check.js'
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
  trigger:
    'A sentinel has the flag `failover_in_progress` on the master, as the leader or as a candidate in an election.',
  // Not a note: what else is wrong is not looked for meanwhile, and a replica that gets no link makes it last for minutes.
  severity: 'warning',
  means: 'Servers disagree until the failover ends, so agreement checks are skipped.',
  cure: "Run doctor again in ten seconds. If the finding persists, check the replicas' logs:",
  command: 'switchmaster doctor',
  variants: {
    election: {
      when: 'If no leader has been elected',
      means: 'No replica is promoted until one sentinel has a majority of the votes. Agreement checks are skipped.',
      cure: 'Run doctor again in ten seconds. The sentinels log a failed election as -failover-abort-not-elected:',
      command: 'switchmaster doctor',
    },
  },
  find: (observation) => {
    const candidates = failingOver(observation)
    const leader = candidates.find(({ says }) => says.record['failover-state'] !== 'wait_start')
    if (leader) return [{ host: leader.host, port: leader.port, found: 'This sentinel is leading a failover.' }]
    const found = 'This sentinel has asked for votes, and has not been elected.'
    return candidates.map(({ host, port }) => ({ host, port, found, variant: 'election' }))
  },
}

export const sentinelsDisagree: Check = {
  code: 'sentinels-disagree',
  trigger: 'A sentinel reports a different master than the configuration with the highest epoch.',
  severity: 'critical',
  means: 'This sentinel misdirects clients and cannot help elect a master.',
  cure: 'Reset it to the correct master:',
  command: `redis-cli -h {host} -p {port} SENTINEL REMOVE {name} && ${NAME_THE_MASTER}`,
  find: outsideFailover((observation) => {
    const { master, epoch } = standingOf(observation)
    if (master === undefined) return []
    return watching(observation)
      .filter(({ says }) => !sameAddress(says.master, master))
      .map(({ host, port, says }) => ({
        host,
        port,
        found:
          `This sentinel reports ${formatAddress(says.master)} (epoch ` +
          `${numberIn(says.record, 'config-epoch') ?? 0}), but the others report ${formatAddress(master)} (epoch ` +
          `${epoch}).`,
        values: namingValues(observation, master),
      }))
  }),
}

export const nameUnknown: Check = {
  code: 'name-unknown',
  trigger: 'A sentinel does not monitor the configured master name.',
  severity: 'critical',
  means: 'This sentinel cannot vote or direct clients to the master.',
  cure: 'Add the master to this sentinel:',
  command: NAME_THE_MASTER,
  variants: {
    misspelt: {
      when: 'If the sentinels monitor only other names',
      means: 'No sentinel monitors this name, so it is probably misspelled. Clients that use it find no master.',
      cure: 'Correct --name, REDIS_SENTINEL_MASTER_NAME or the name in the URL:',
      command: 'switchmaster doctor --name {known_name}',
    },
    unmonitored: {
      when: 'If the sentinels monitor no master',
      means: 'No sentinel monitors a master of this name. Clients find no master, and no failover can happen.',
      cure: 'Check the name, then add the master to every sentinel:',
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
      return [{ host, port, found: `This sentinel does not monitor a master named '${name}'.${others}`, ...advice() }]
    })
  },
}
