import { type Execution, idOf } from './peer/server.js'
import type { Call } from './program.js'
import { type Check, Violation } from './violation.js'

const isWrite = ({ effect }: Call): boolean => effect === 'extends' || effect === 'overwrites' || effect === 'pops'

const isOwnReply = ({ id, form }: Call, text: string): boolean => {
  if (form === 'set') return text === 'OK'
  if (form === 'incrby' || form === 'rpush' || form === 'publish') return text === `${id}`
  return text.includes(`#${id}#@`) && text.endsWith(' é\r\n')
}

/** Compares the results of a program with what the server has executed. */
export const judge = (calls: readonly Call[], executions: readonly Execution[], isDurable: boolean): void => {
  const fail = (check: Check, { id, form, result }: Call, message: string): never => {
    throw new Violation(check, `#${id}# ${form} ${message}, and has the result ${JSON.stringify(result)}`)
  }
  const executed = new Map<number, Execution>()
  let last = -1
  for (const execution of executions) {
    const { id, tag, database } = execution
    const call = calls[id] as Call
    if (executed.has(id)) fail('executed once', call, 'was executed twice')
    if (id < last) fail('executed in order', call, `was executed after #${last}#`)
    if (tag !== call.tag) fail('bytes parse', call, `has arrived as ${JSON.stringify(tag)}`)
    if (database !== (call.database ?? database)) fail('executed in order', call, `ran in database ${database}`)
    executed.set(id, execution)
    last = id
  }
  for (const call of calls) {
    const { id, result, acknowledged = 0 } = call
    const execution = executed.get(id)
    if (result === undefined) fail('one result', call, 'is still pending')
    else if (result.type === 'nothing') {
      if (execution) fail('true outcome', call, 'was executed')
    } else if (result.type === 'error') {
      const owner = idOf(result.text.replace('WRONGTYPE ', ''))
      if (owner >= 0 && owner !== id) fail('own result', call, "has another command's error")
      if (result.outcome === 'not-executed' && execution) fail('true outcome', call, 'was executed')
      const mayFail = call.tag.endsWith('wrong') || /sha$/i.test(call.form) || call.effect === 'pops'
      if (result.outcome === 'executed' && isWrite(call) && !execution && !mayFail)
        fail('true outcome', call, 'did not run')
    } else {
      if (!isOwnReply(call, result.text)) fail('own result', call, "has another command's reply")
      if (isWrite(call) && !execution) fail('true outcome', call, 'did not run')
      if (isDurable && execution && execution.offset > acknowledged) fail('durable result', call, 'was not replicated')
      const misplaced = call.effect === 'reads' && misplacedWrite(call, result.text, calls, executions)
      if (misplaced) fail('executed in order', call, `has read on the wrong side of #${misplaced.id}#`)
    }
  }
}

/** An acknowledged earlier write of its key that a read has missed, or a later one that has overwritten the key before it. */
const misplacedWrite = (
  read: Call,
  reply: string,
  calls: readonly Call[],
  executions: readonly Execution[],
): Execution | undefined => {
  const seen = Number(/#@(\d+)/.exec(reply)?.[1])
  return executions.find(({ id }, at) => {
    const { key, effect, database, result } = calls[id] as Call
    if (key !== read.key || database !== read.database || effect === 'pops') return false
    return id < read.id ? at >= seen && result?.type === 'reply' : at < seen && effect === 'overwrites'
  })
}
