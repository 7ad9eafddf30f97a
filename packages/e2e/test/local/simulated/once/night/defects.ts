import type { Check } from '../../../../../src/suites/differential/relay/violation.js'
import type { Defect } from '../../../explore/planted/defects.js'

/** Each check has at least one defect that breaks it. */
export const DEFECTS: ReadonlyArray<Pick<Defect, 'name' | 'changes'> & { readonly breaks: readonly Check[] }> = [
  {
    name: 'a command whose bytes have fewer words than its call joins a batch',
    breaks: ['bytes parse'],
    changes: [{ file: 'durable/recorder.js', replace: ' || !encodesItsCall(entry)', by: '' }],
  },
  {
    name: 'a plan counts one command too few',
    breaks: ['own result', 'true outcome', 'executed once'],
    changes: [{ file: 'durable/plan.js', replace: 'calls.length},', by: 'Math.min(calls.length, 2)},' }],
  },
  {
    name: 'the channel goes on after QUIT',
    breaks: ['nothing follows QUIT'],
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
    breaks: ['one result'],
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
    breaks: ['one result'],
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
    breaks: ['own result'],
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
    breaks: ['executed once'],
    changes: [
      { file: 'durable/doubt.js', replace: 'progress.done >= doubt.position', by: 'progress.done > doubt.position' },
    ],
  },
  {
    name: 'a read that has overtaken a failed batch is delivered',
    breaks: ['executed in order'],
    changes: [
      { file: 'durable/sender.js', replace: "if (backlog.epoch === epoch || entry.kind === 'message')", by: '' },
    ],
  },
  {
    name: 'a write that was rejected as not executed is still sent',
    breaks: ['true outcome'],
    changes: [
      { file: 'durable/batch-connection.js', replace: "if (!command.isSettled || kind === 'read'", by: 'if (true' },
    ],
  },
  {
    name: 'a write that a transaction may have overtaken counts as executed',
    breaks: ['true outcome'],
    changes: [{ file: 'durable/exactly-once.js', replace: '(!hasReply && index < lastMulti)', by: 'false' }],
  },
  {
    name: 'a reply does not wait for the replica',
    breaks: ['durable result'],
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
    breaks: ['life cycle'],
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
    breaks: ['delivered entries are freed'],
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
    breaks: ['delivered entries are freed'],
    changes: [
      {
        file: 'durable/hazards.js',
        replace: 'this.#exposed.splice(0, unanswered < 0 ? this.#exposed.length : unanswered)',
        by: 'this.#exposed.slice(0, unanswered)',
      },
    ],
  },
]
