import type { Mode } from '../../../../src/suites/differential/draw.js'
import type { Kind } from '../../../../src/suites/differential/moments.js'
import type { Defect } from '../../explore/planted/defects.js'

const STALE_READ = /^ {2}at +reply.*(get|exists|range|smembers|bitcount).*\n {2}client +(?!.*error)/im
const NO_CONNECTION = /^ {2}client .*enableOfflineQueue/m
const UNCERTAIN = /^ {2}client .*UNCERTAIN_WRITE/m

export interface Fault extends Omit<Defect, 'class'> {
  /** It needs circumstances that only a simulated seed draws. */
  readonly isSimulated?: boolean
  /** A simulated seed that has found it. A change to the client can shift its timing, so random seeds follow. */
  readonly seed?: number
  readonly hasHooks?: boolean
  readonly mode?: Mode
  /** Only the seeds that run through this kind of switch or fault are tried. */
  readonly through?: Kind
  /** It shows only on a server whose clock does not advance inside a transaction. */
  readonly needsNewestRedis?: boolean
}

/** Faults that the client once had, or could have. `found` matches the report of a difference that this fault causes. */
export const FAULTS: readonly Fault[] = [
  {
    name: 'a retried transaction names its script by a hash that the new master lacks',
    found: /^ {2}at .*exec.*\n {2}client .*NOSCRIPT/im,
    changes: [
      {
        file: 'delivery/script-cache.js',
        replace: 'scriptCache = key;',
        by: 'scriptCache = this;',
      },
    ],
  },
  {
    name: "a refusal inside EXEC's reply is passed on",
    through: 'switchover',
    isSimulated: true,
    found: /^ {2}at .*exec.*\n {2}client .*(READONLY You|MASTERDOWN)/im,
    changes: [
      {
        file: 'unmarked/retries.js',
        replace: 'of transaction && Array.isArray(value) ? value : []',
        by: 'of []',
      },
    ],
  },
  {
    name: 'a read overtakes a refused write',
    through: 'switchover',
    isSimulated: true,
    found: STALE_READ,
    changes: [
      {
        file: 'unmarked/plan.js',
        replace: "if (impact === 'none')",
        by: "if (impact === 'none') return 'deliver'; if (false)",
      },
      { file: 'unmarked/plan.js', replace: 'withoutOvertaken(units, actions)', by: 'actions' },
    ],
  },
  {
    name: 'a replica read goes to the database that was selected when it is sent',
    found: /^ {2}at .*get\('fixed'\)\n {2}client +'db \d'/m,
    changes: [
      {
        file: 'reads/read-router.js',
        replace: 'read.route = { demand, database,',
        by: 'const { client } = this.#parts; read.route = { demand, database: { get index() { return client.condition?.select ?? 0 } },',
      },
    ],
  },
  {
    name: "an exactly-once batch ends the application's WATCH",
    mode: 'durable',
    found: /^ {2}at .*exec.*\n.*\n {2}ioredis +null/im,
    changes: [
      { file: 'durable/sender.js', replace: 'return !session.isWatchedOnServer && ', by: 'return ' },
      { file: 'durable/batch-connection.js', replace: "this.#mayStore(entry) ? 'script' : 'multi'", by: "'multi'" },
    ],
  },
  {
    name: 'scripts share a batch, and with it one TIME',
    mode: 'faults',
    through: 'cut',
    needsNewestRedis: true,
    found: /^ {2}at .*redis\.call\('time'\).*\n {2}client .*value: '?1.*\n {2}ioredis .*value: '?0/m,
    changes: [{ file: 'durable/scripts.js', replace: 'isBatchable: ', by: 'isBatchable: true || ' }],
  },
  {
    name: 'a batch hides a push from a blocked consumer',
    mode: 'faults',
    through: 'cut',
    found: /^ {2}at +reply.* of (consumer|bystander)\d+\..*\n {2}client +(?!.*error)/m,
    changes: [{ file: 'durable/batching.js', replace: "undefined || batching === 'wakes')", by: 'undefined)' }],
  },
  {
    name: 'a script counts as executed although the server answered NOSCRIPT',
    mode: 'faults',
    through: 'flush',
    found: /^ {2}at +reply of scripter\.credit.*\n {2}client .*outcome: 'executed'/m,
    changes: [
      {
        file: 'durable/recorder.js',
        replace: "wire.request('', 1, (replies) => done(this.#read(parts, replies, link, isText)), asText);",
        by: 'wire.request(marker.trailer(position), 3, ([reply]) => done(this.#read(parts, [reply], link)));',
      },
    ],
  },
  {
    name: "the cache ignores the server's invalidations",
    mode: 'cache',
    found: STALE_READ,
    changes: [
      {
        file: 'cache/client-cache.js',
        replace: 'this.#invalidate(Array.isArray(keys) ? keys : null);',
        by: '',
      },
    ],
  },
  {
    name: "the cache waits for the server to invalidate the client's own write",
    mode: 'cache',
    found: STALE_READ,
    changes: [
      {
        file: 'cache/client-cache.js',
        replace:
          "this.#invalidate((0, role_js_1.changedKeysOf)(command, role));\n        else if (role === 'barrier' ||",
        by: "; else if (role === 'barrier' ||",
      },
    ],
  },
  {
    name: 'the cache takes every script for one that declares its keys',
    mode: 'cache',
    found: STALE_READ,
    changes: [
      { file: 'cache/role.js', replace: "? 'barrier' : 'writes-keys';", by: "? 'writes-keys' : 'writes-keys';" },
    ],
  },
  {
    name: 'a refused EVALSHA is not retried while its source is in flight',
    through: 'switchover',
    isSimulated: true,
    found: /^ {2}client .*(READONLY|NOREPLICAS)/m,
    changes: [{ file: 'unmarked/tail.js', replace: 'this.scripts.add(command);', by: ';' }],
  },
  {
    name: 'a read is rejected if the connection ends before the promotion is known',
    through: 'switchover',
    isSimulated: true,
    found: NO_CONNECTION,
    changes: [{ file: 'delivery/gate.js', replace: "type === 'fenced' && !redis.isWritable", by: 'false' }],
  },
  {
    name: "a demoted master's refusal of a read is kept as its reply",
    through: 'switchover',
    mode: 'durable',
    isSimulated: true,
    // The kept refusal usually makes the client leave the new master too.
    found: /^ {2}(client .*(MASTERDOWN|refusing writes)|at +close events)/m,
    changes: [{ file: 'durable/doubt.js', replace: "kind === 'read' && reply instanceof Error", by: 'false' }],
  },
  {
    name: "a confirmed transaction is judged again by the old master's offset",
    through: 'failover',
    mode: 'durable',
    isSimulated: true,
    seed: 1089,
    found: UNCERTAIN,
    changes: [
      { file: 'delivery/delivery.js', replace: 'this.#options.policy.hasDoubtfulReplies ||', by: 'true ||' },
      { file: 'delivery/delivery.js', replace: 'value, hasDoubtfulReplies ?', by: 'value, true ?' },
    ],
  },
  {
    name: 'a demotion that interrupts WAIT counts as a lost connection',
    mode: 'relay',
    isSimulated: true,
    seed: 475,
    found: NO_CONNECTION,
    changes: [{ file: 'durable/batch-connection.js', replace: 'if (isDemoted)', by: 'if (false)' }],
  },
  {
    name: 'a stalled process drops a half-closed connection unread',
    through: 'failover',
    hasHooks: true,
    isSimulated: true,
    seed: 120,
    found: UNCERTAIN,
    changes: [{ file: 'delivery/changeover.js', replace: 'const cancel = isHalfClosed', by: 'const cancel = false' }],
  },
  {
    name: 'a durable() call has no offset by which to find its write on the next master',
    isSimulated: true,
    seed: 1,
    found: /^ {2}at .*durable\(.*\n {2}client .*rejected/m,
    changes: [{ file: 'durable/method/write-offset.js', replace: 'slot.reply = reply', by: 'slot.reply = undefined' }],
  },
]
