import { answering, type NodeWord } from '../../cluster/observation.js'
import type { Check } from '../check.js'

export const versionOf = ({ info }: NodeWord): string =>
  info.valkey_version ? `Valkey ${info.valkey_version}` : `Redis ${info.redis_version}`

export const versionsDiffer: Check = {
  code: 'versions-differ',
  trigger: 'The data nodes run different servers or versions.',
  severity: 'warning',
  means: 'Older replicas may be unable to replicate from a newer master.',
  cure: 'Upgrade the replicas, switch over, then upgrade the old master:',
  command: 'switchmaster switchover',
  find: (observation) => {
    const versions = answering(observation).map(({ host, port, word }) => ({ host, port, version: versionOf(word) }))
    const count = (version: string): number => versions.filter((one) => one.version === version).length
    const common = [...versions].sort((a, b) => count(b.version) - count(a.version))[0]?.version
    return versions
      .filter(({ version }) => version !== common)
      .map(({ host, port, version }) => ({
        host,
        port,
        found: `The node runs ${version}, but most others run ${common}.`,
      }))
  },
}
