import type { Fault } from './faults.js'

const WRONG_RESULT = /^ {2}at +(reply|data)/m

/** The defects that the mode `relay` finds. Each of its checks has at least one. */
export const RELAY_DEFECTS: readonly Fault[] = [
  {
    name: 'a command whose bytes have fewer words than its call joins a batch',
    seed: 1,
    found: /The client has sent/,
    changes: [{ file: 'durable/recorder.js', replace: ' || !encodesItsCall(entry)', by: '' }],
  },
  {
    name: 'a plan counts one command too few',
    seed: 23,
    found: WRONG_RESULT,
    changes: [{ file: 'durable/plan.js', replace: 'calls.length},', by: 'Math.min(calls.length, 2)},' }],
  },
  {
    name: 'the channel goes on after QUIT',
    seed: 1,
    found: /was sent after QUIT/,
    changes: [
      {
        file: 'durable/batch-connection.js',
        replace: "deleteMarker();\n                this.#phase = 'ending'",
        by: 'deleteMarker()',
      },
    ],
  },
  {
    name: 'a lost reply is dropped, and not reported',
    seed: 1,
    found: /^ {2}client +no reply/m,
    changes: [
      {
        file: 'durable/batch-connection.js',
        replace: 'redis.conclude((0, errors_js_2.replyGone)(command.name))',
        by: 'redis.queues.inFlight.shift()',
      },
    ],
  },
  {
    name: 'a reply is delivered twice',
    seed: 1,
    found: /was resolved twice/,
    changes: [
      {
        file: 'durable/batch-connection.js',
        replace: 'withoutMarkers(command, reply) : reply)',
        by: 'withoutMarkers(command, reply) : reply), command.resolve(reply)',
      },
    ],
  },
  {
    name: 'the replies of a batch are mixed up',
    seed: 1,
    found: WRONG_RESULT,
    changes: [
      {
        file: 'durable/sender.js',
        replace: 'outcome.results[index], ticket',
        by: 'outcome.results[count - 1 - index], ticket',
      },
    ],
  },
  {
    name: 'the last write that the marker shows is sent again',
    seed: 1,
    found: /#(\d+)# ran after #\1#/,
    changes: [
      { file: 'durable/doubt.js', replace: 'progress.done >= doubt.position', by: 'progress.done > doubt.position' },
    ],
  },
  {
    name: 'a read that has overtaken a failed batch is delivered',
    seed: 33,
    found: /^ {2}at +reply.*\.(get|mget|lrange|peek|eval|fcall_ro)\(/m,
    changes: [
      { file: 'durable/sender.js', replace: "if (backlog.epoch === epoch || entry.kind === 'message')", by: '' },
    ],
  },
  {
    name: 'a write that was rejected as not executed is still sent',
    seed: 2,
    found: /^ {2}client .*outcome: 'not-executed'/m,
    changes: [
      { file: 'durable/batch-connection.js', replace: "if (!command.isSettled || kind === 'read'", by: 'if (true' },
    ],
  },
  {
    name: 'a write that a transaction may have overtaken counts as executed',
    seed: 53,
    found: /^ {2}client .*outcome: 'executed'/m,
    changes: [{ file: 'durable/exactly-once.js', replace: '(!hasReply && index < lastMulti)', by: 'false' }],
  },
  {
    name: 'a reply does not wait for the replica',
    seed: 3,
    found: /has resolved before the replica had it/,
    changes: [
      {
        file: 'durable/batch-connection.js',
        replace: 'isLate ? 0 : rounds.released',
        by: 'isLate ? 0 : rounds.issued',
      },
    ],
  },
  {
    name: 'a rewind sends a command again that has its result',
    seed: 2,
    found: /went from replied to queued/,
    changes: [
      {
        file: 'durable/backlog.js',
        replace: 'if (entry.hasReply)\n                continue;\n            entry.requeue()',
        by: "entry.state = 'queued'",
      },
    ],
  },
  {
    name: 'a stall leaves its first entry behind',
    seed: 10,
    found: /entries are not freed/,
    changes: [
      {
        file: 'durable/stall.js',
        replace: 'this.#epoch = backlog.epoch',
        by: 'this.#epoch = Object.assign(backlog, { stalled: backlog.first }).epoch',
      },
    ],
  },
  {
    name: 'answered reads stay among the hazards',
    seed: 10,
    found: /entries are not freed/,
    changes: [
      {
        file: 'durable/hazards.js',
        replace: 'this.#exposed.splice(0, unanswered < 0 ? this.#exposed.length : unanswered)',
        by: 'this.#exposed.slice(0, unanswered)',
      },
    ],
  },
]
