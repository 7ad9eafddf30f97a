import { expect, it } from 'vitest'
import { recordStall } from '../../../src/delivery/suspects.js'
import { ownCommand } from '../../../src/ioredis/command.js'

const issue = (line: string) => {
  const [name = '', ...args] = line.split(' ')
  return Object.assign(ownCommand(name, args), { isOwn: false })
}

it('suspects the commands that can be slow, up to one that waits for data, and blames the one that is unanswered again', () => {
  const [get, keys, script, pop, later] = ['get k', 'keys *', 'eval x 0', 'blpop k 0', 'sort k'].map(issue)
  expect(recordStall([get, keys, script, pop, later])).toEqual({ suspects: [keys, script] })
  expect(recordStall([get, script]).culprit).toBe(script)
})

it('suspects a command behind one that may have waited for data, if the master is down', () => {
  const [read, script] = ['xread block 0 streams k 0', 'eval x 0'].map(issue)
  expect(recordStall([read, script], true)).toEqual({ suspects: [script] })
})

it("lets a quick command outlast the two masters that another client's command can stall", () => {
  const set = issue('set k v')
  expect([recordStall([set]), recordStall([set])]).toEqual([{ suspects: [] }, { suspects: [set] }])
  expect(recordStall([set]).culprit).toBe(set)
})

it('suspects only the first of many commands', () => {
  const many = Array.from({ length: 2000 }, () => issue('del k'))
  expect(recordStall(many).suspects).toEqual(many.slice(0, 1024))
})
