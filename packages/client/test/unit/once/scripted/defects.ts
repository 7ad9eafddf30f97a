import type { Defect } from '../../simulation/defects/shells/defects.js'
import type { Check } from './violation.js'

/** Each check has at least one defect that breaks it. */
export const DEFECTS: ReadonlyArray<Defect & { readonly breaks: readonly Check[] }> = [
  {
    name: 'a command whose bytes have fewer words than its call joins a batch',
    breaks: ['bytes parse'],
    file: 'once/recorder.ts',
    replace: ' || !encodesItsCall(entry)',
    by: '',
  },
  {
    name: 'a plan counts one command too few',
    breaks: ['bytes parse'],
    file: 'once/recorder.ts',
    replace: 'calls.length},',
    by: 'Math.min(calls.length, 2)},',
  },
  {
    name: 'the channel goes on after QUIT',
    breaks: ['nothing follows QUIT'],
    file: 'once/channel.ts',
    replace: "deleteMarker()\n        this.#phase = 'ending'",
    by: 'deleteMarker()',
  },
  {
    name: 'a lost reply is dropped, and not reported',
    breaks: ['one result'],
    file: 'once/channel.ts',
    replace: 'redis.conclude(replyGone(command.name))',
    by: 'redis.queues.inFlight.shift()',
  },
  {
    name: 'a reply is delivered twice',
    breaks: ['one result'],
    file: 'once/channel.ts',
    replace: 'else redis.deliver(reply)',
    by: 'else void [redis.deliver(reply), command.resolve(reply)]',
  },
  {
    name: 'the replies of a batch are mixed up',
    breaks: ['own result'],
    file: 'once/sender.ts',
    replace: 'outcome.results[index], ticket',
    by: 'outcome.results[count - 1 - index], ticket',
  },
  {
    name: 'the last write that the marker shows is sent again',
    breaks: ['executed once'],
    file: 'once/doubt.ts',
    replace: 'progress.done >= doubt.position',
    by: 'progress.done > doubt.position',
  },
  {
    name: 'a read that has overtaken a failed batch is delivered',
    breaks: ['executed in order'],
    file: 'once/sender.ts',
    replace: "if (backlog.epoch === epoch || entry.kind === 'message') ",
    by: '',
  },
  {
    name: 'a write that was rejected as not executed is still sent',
    breaks: ['true outcome'],
    file: 'once/channel.ts',
    replace: "if (!command.isSettled || kind === 'read' || membershipOf(command)) return false",
    by: 'if (kind) return false',
  },
  {
    name: 'a reply does not wait for the replica',
    breaks: ['durable result'],
    file: 'once/channel.ts',
    replace: 'isLate ? 0 : rounds.confirmed',
    by: 'isLate ? 0 : rounds.issued',
  },
  {
    name: 'a rewind sends a command again that has its result',
    breaks: ['life cycle'],
    file: 'once/backlog.ts',
    replace: 'if (entry.hasReply) continue\n      entry.requeue()',
    by: "entry.state = 'queued'",
  },
  {
    name: 'a stall leaves its first entry behind',
    breaks: ['delivered entries are freed'],
    file: 'once/stall.ts',
    replace: 'this.#epoch = backlog.epoch',
    by: 'this.#epoch = Object.assign(backlog, { stalled: backlog.first }).epoch',
  },
  {
    name: 'answered reads stay among the hazards',
    breaks: ['delivered entries are freed'],
    file: 'once/hazards.ts',
    replace: 'this.#exposed.splice(0, unanswered < 0 ? this.#exposed.length : unanswered)',
    by: 'this.#exposed.slice(0, unanswered)',
  },
]
