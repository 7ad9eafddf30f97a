import type { Call } from '../actions/calls.js'
import type { Program, Sending, Step } from '../program.js'
import { commandOf } from './effects.js'

/** One command outside a transaction, or one whole transaction. */
export interface Request {
  readonly step: Step
  /** The position of the step in its program. */
  readonly line: number
  readonly connection: string
  readonly form: Sending['form']
  /** The position, among the step's calls, of the call that gets the reply. */
  readonly index: number
  /** The command, or those between MULTI and EXEC. */
  readonly calls: readonly Call[]
  /** The call of EXEC, if the transaction is made of separate calls. */
  readonly exec?: Call
}

/** The requests of the steps that declare their calls, in the order in which they are issued. */
export const requestsOf = ({ steps }: Program): readonly Request[] => {
  const requests: Request[] = []
  const transactions = new Map<string, Call[]>()
  for (const [line, step] of steps.entries()) {
    if (!step.sends) continue
    const { connection, form, calls } = step.sends
    const place = { step, line, connection, form }
    if (form === 'multi') requests.push({ ...place, index: 0, calls })
    for (const [index, call] of form === 'multi' ? [] : calls.entries()) {
      const [name] = commandOf(call)
      const members = transactions.get(connection)
      if (name === 'multi') transactions.set(connection, [])
      else if (!members) requests.push({ ...place, index, calls: [call] })
      else if (name !== 'exec' && name !== 'discard') members.push(call)
      else {
        transactions.delete(connection)
        if (name === 'exec') requests.push({ ...place, index, calls: members, exec: call })
      }
    }
  }
  return requests
}

export const isTransaction = ({ form, exec }: Request): boolean => form === 'multi' || exec !== undefined

/** Whether the value of the request's step is a list with one result per call. */
export const sharesStep = ({ form }: Request): boolean => form === 'pipeline' || form === 'settled'

/** The part of a step's value that belongs to a request. */
export const resultOf = (request: Request, value: unknown): unknown =>
  sharesStep(request) ? (Array.isArray(value) ? value[request.index] : undefined) : value

/** The reply within a result, without the wrapper that a pipeline or `Promise.allSettled` adds. */
export const replyOf = ({ form }: Request, result: unknown): unknown => {
  if (form === 'pipeline') return (result as unknown[] | undefined)?.[1]
  return form === 'settled' ? (result as { value?: unknown } | undefined)?.value : result
}
