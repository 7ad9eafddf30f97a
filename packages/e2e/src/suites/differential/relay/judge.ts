import type { Execution } from './executions.js'
import { type Word, WRONG_KEY } from './forms.js'
import type { Call } from './program.js'
import { type Check, Violation } from './violation.js'

const isWrite = ({ form: { effect } }: Call): boolean => effect !== 'reads' && effect !== 'none'

const hasWrongType = ({ form, key }: Call): boolean => form.type === undefined && key === WRONG_KEY

const fail = (check: Check, { id, name, result }: Call, message: string): never => {
  throw new Violation(check, `#${id}# ${name} ${message}, and has the result ${JSON.stringify(result)}`)
}

/** Whether a call would get this reply behind these writes of its key. */
const explains = (writes: readonly Call[], { form, key, tag, id }: Call, reply: string): boolean => {
  let value: Word[] = [key]
  for (const write of writes) value = write.form.effect === 'overwrites' ? [write.tag] : [...value, write.tag]
  return String(form.reply(value, tag, id)) === reply
}

/** A read must see the earlier writes that were acknowledged. It may see later ones, unless they overwrite the key. */
const maySee = (call: Call, writes: readonly Call[], count: number): boolean => {
  if (isWrite(call)) return writes[count] === call
  return writes.every(({ id, form, result }, at) =>
    id < call.id ? at < count || result?.type !== 'reply' : at >= count || form.effect !== 'overwrites',
  )
}

/** `histories` has the writes of the call's key, for each database in which the call may have run. */
const judgeReply = (call: Call, reply: string, histories: readonly (readonly Call[])[]): void => {
  const matches = histories.flatMap((writes) =>
    [...writes.keys(), writes.length]
      .filter((count) => explains(writes.slice(0, count), call, reply))
      .map((count) => maySee(call, writes, count)),
  )
  if (matches.includes(true)) return
  if (matches.length === 0 || isWrite(call)) fail('own result', call, "has another command's reply")
  fail('executed in order', call, 'has read on the wrong side of a write')
}

/** Compares the results of a program with what the server has executed. */
export const judge = (calls: readonly Call[], executions: readonly Execution[], isDurable: boolean): void => {
  const executed = new Set<Call>()
  for (const [at, { id, tag, database }] of executions.entries()) {
    const [call, last] = [calls[id] as Call, executions[at - 1]?.id ?? -1]
    if (executed.has(call)) fail('executed once', call, 'was executed twice')
    if (id < last) fail('executed in order', call, `was executed after #${last}#`)
    if (!tag.equals(Buffer.from(call.tag))) fail('bytes parse', call, `has arrived as ${tag.toString('hex')}`)
    if (database !== (call.database ?? database)) fail('executed in order', call, `ran in database ${database}`)
    executed.add(call)
  }
  for (const call of calls) {
    const { result, wasReplicated } = call
    const hasRun = executed.has(call)
    if (result === undefined) fail('one result', call, 'is still pending')
    else if (result.type === 'nothing') {
      if (hasRun) fail('true outcome', call, 'was executed')
    } else if (result.type === 'error') {
      if (/^(?:WRONGTYPE|ERR) /.test(result.text) && !hasWrongType(call))
        fail('own result', call, 'cannot fail like this')
      if (result.outcome === 'not-executed' && hasRun) fail('true outcome', call, 'was executed')
      const mayFail = hasWrongType(call) || /sha$/i.test(call.name) || call.form.effect === 'pops'
      if (result.outcome === 'executed' && isWrite(call) && !hasRun && !mayFail)
        fail('true outcome', call, 'did not run')
    } else {
      if (isWrite(call) && !hasRun) fail('true outcome', call, 'did not run')
      if (isDurable && hasRun && !wasReplicated) fail('durable result', call, 'was not replicated')
      const writesIn = (database: number): Call[] =>
        executions
          .flatMap((each) => (each.database === database && calls[each.id]) || [])
          .filter(({ key }) => key === call.key)
      judgeReply(call, result.text, (call.database === undefined ? [0, 1] : [call.database]).map(writesIn))
    }
  }
}
