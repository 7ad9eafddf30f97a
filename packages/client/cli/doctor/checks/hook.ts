import { watching } from '../../cluster/observation.js'
import type { Check } from '../check.js'
import { hasFailoverHook } from '../hook.js'

const START_WITH_LISTENER = 'sh /PATH/TO/hook-listener.sh redis-server /PATH/TO/sentinel.conf --sentinel'

export const hookMissing: Check = {
  code: 'failover-hook-missing',
  severity: 'suggestion',
  trigger:
    'A sentinel has neither a connection named `switchmaster-hook` nor a `notification-script` named ' +
    '`failover-hook.sh`, and there is no critical finding.',
  means: 'With the hook on every sentinel, failovers are shorter, and a planned one protects the writes of any client.',
  cure:
    'The manifests and the chart install it by default. Elsewhere, copy the scripts (docs/existing-cluster.md). ' +
    "Then stop one sentinel at a time, and start it with the hook's listener:",
  command: START_WITH_LISTENER,
  find: (observation) => {
    const sentinels = watching(observation)
    const installed = sentinels.filter(({ says }) => hasFailoverHook(says)).length
    const others = installed === 0 ? '' : ` It is installed on ${installed} of ${sentinels.length}.`
    return sentinels
      .filter(({ says }) => hasFailoverHook(says) === false)
      .map(({ host, port }) => ({ host, port, found: `This sentinel lacks the failover hook.${others}` }))
  },
}

export const hookCausesTies: Check = {
  code: 'failover-hook-causes-ties',
  severity: 'suggestion',
  trigger:
    'The hook is the `notification-script` of several masters on one sentinel, and there is no critical finding.',
  means: 'Starting the scripts delays its requests for votes, so elections often tie when these masters fail together.',
  cure:
    'Stop one sentinel at a time, and remove those lines. If you set SWITCHMASTER_NOTIFICATION_SCRIPT, name that script ' +
    "in them instead. Then start the sentinel with the hook's listener (docs/existing-cluster.md):",
  command: START_WITH_LISTENER,
  find: (observation) =>
    watching(observation).flatMap(({ host, port, says: { hookLines = 0 } }) =>
      hookLines > 1 ? [{ host, port, found: `The hook is the notification-script of ${hookLines} masters.` }] : [],
    ),
}
