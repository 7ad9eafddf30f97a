import { hasFailoverHook } from '../../../sentinels/answer.js'
import { watching } from '../../cluster/observation.js'
import type { Check } from '../check.js'
import { shellWord } from '../invocation.js'

const howToKeep = (script: string): string =>
  ` To keep its present script, set SWITCHMASTER_NOTIFICATION_SCRIPT=${shellWord(script)} in its environment.`

export const hookMissing: Check = {
  code: 'failover-hook-missing',
  severity: 'suggestion',
  trigger:
    "A sentinel's `notification-script` is not a file named `failover-hook.sh`, and there is no critical finding. " +
    'A master has only one such script, so the hook calls the one that `SWITCHMASTER_NOTIFICATION_SCRIPT` names.',
  means: 'With the hook on every sentinel, failovers are shorter, and a planned one protects the writes of any client.',
  // Sentinel refuses SENTINEL SET for scripts unless deny-scripts-reconfig is off.
  cure:
    'The manifests and the chart install it by default. Elsewhere, copy the scripts (docs/server-scripts.md). ' +
    'Then stop one sentinel at a time, add the hook, and start it:',
  command: 'echo sentinel notification-script {name} /PATH/TO/failover-hook.sh >> sentinel.conf',
  find: (observation) => {
    const sentinels = watching(observation)
    const without = sentinels.filter(({ says }) => !hasFailoverHook(says))
    const installed = sentinels.length - without.length
    const others = installed === 0 ? '' : ` It is installed on ${installed} of ${sentinels.length}.`
    return without.map(({ host, port, says }) => {
      const script = says.record['notification-script']
      return { host, port, found: `This sentinel lacks the failover hook.${others}${script ? howToKeep(script) : ''}` }
    })
  },
}
