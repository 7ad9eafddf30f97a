import { answering } from '../../cluster/observation.js'
import type { Check } from '../check.js'

export const versionsDiffer: Check = {
  code: 'versions-differ',
  trigger: 'The data nodes run different servers or versions.',
  severity: 'warning',
  means:
    'An older replica may not be able to read what a newer master sends, and after a failover to a newer one there may be no way back.',
  cure: 'Bring all nodes to one version, replicas first, the master last after a switchover:',
  command: 'switchmaster switchover',
  find: (observation) => {
    const versions = answering(observation).map(({ host, port, word: { info } }) => ({
      host,
      port,
      version: info.valkey_version ? `Valkey ${info.valkey_version}` : `Redis ${info.redis_version}`,
    }))
    const count = (version: string): number => versions.filter((one) => one.version === version).length
    const common = [...versions].sort((a, b) => count(b.version) - count(a.version))[0]?.version
    return versions
      .filter(({ version }) => version !== common)
      .map(({ host, port, version }) => ({ host, port, found: `It runs ${version}, most others ${common}.` }))
  },
}
