import type { EventName } from '../../../../src/suites/field/plan.js'
import type { Defect } from '../../explore/planted/defects.js'

interface FieldDefect extends Omit<Defect, 'class'> {
  /** The event that has to reveal it. */
  readonly event: EventName
}

/** Faults that only show in a running application. */
export const FIELD_DEFECTS: readonly FieldDefect[] = [
  {
    name: 'each connection attempt starts its own look-up',
    event: 'dead-name',
    found: /FAIL responsive: default: the application's own look-up waited/,
    changes: [{ file: 'server/dial.js', replace: ', lookup: lookupFor(', by: ', unused: lookupFor(' }],
  },
  {
    name: 'an idle subscriber is never checked',
    event: 'silent-proxy',
    found: /FAIL served: default: still stuck while new connections worked: message$/m,
    changes: [
      {
        file: 'connection/silence-guard.js',
        replace: '#sendKeepalive() {',
        by: '#sendKeepalive() { if (this.#sample.head === undefined) return;',
      },
    ],
  },
  {
    name: 'commands that have timed out stay in the offline queue',
    event: 'outage',
    found: /FAIL resources: caching: .* kept for commands that have settled/,
    changes: [{ file: 'delivery/unsent.js', replace: 'sweepSoon() {', by: 'sweepSoon() { return;' }],
  },
  {
    name: 'each lost connection leaves a timer behind',
    event: 'reset',
    found: /FAIL resources: default: \d+ timers instead of/,
    changes: [
      {
        file: 'connection/connector.js',
        replace: '#lost(socket) {',
        by: '#lost(socket) { setInterval(() => {}, 1000).unref();',
      },
    ],
  },
]
