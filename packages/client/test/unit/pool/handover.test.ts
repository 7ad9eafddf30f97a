import { expect, it } from 'vitest'
import { judgeReturn } from '../../../src/pool/handover.js'
import { deliver } from '../delivery/deliver.js'

const withoutMulti = new Error('ERR EXEC without MULTI')

it.each<[string, string[], unknown[], string]>([
  ['ordinary commands', ['get a', 'SET a 1', 'client id', 'blpop q 1'], ['1', 'OK', 7, null], 'keep'],
  ['an open MULTI', ['watch k', 'multi'], ['OK', 'OK'], 'discard'],
  ['a MULTI that failed', ['multi'], [new Error('NOPERM')], 'keep'],
  ['a WATCH', ['WATCH k'], ['OK'], 'unwatch'],
  ['a WATCH that failed', ['watch k'], [new Error('NOPERM')], 'keep'],
  ['a WATCH whose EXEC has no reply yet', ['watch k', 'multi', 'exec'], ['OK', 'OK'], 'unwatch'],
  ['a WATCH whose EXEC has a reply', ['watch k', 'multi', 'EXEC'], ['OK', 'OK', []], 'keep'],
  ['a WATCH and an EXEC without MULTI', ['watch k', 'exec'], ['OK', withoutMulti], 'unwatch'],
  ['a WATCH and UNWATCH', ['watch k', 'unwatch'], ['OK', 'OK'], 'keep'],
  ['a WATCH and an UNWATCH that failed', ['watch k', 'unwatch'], ['OK', new Error('NOPERM')], 'unwatch'],
  ['a command under way', ['get a'], [], 'ping'],
  ['another database', ['select 3'], ['OK'], 'replace'],
  ['another name', ['client setname x'], ['OK'], 'replace'],
  ['another user', ['auth u p'], ['OK'], 'replace'],
  ['a subscription that has no reply yet', ['subscribe news'], [], 'replace'],
])('a connection with %s', async (_, commands, replies, verdict) => {
  const { redis, session, issue, reply } = deliver()
  issue(...commands)
  await reply(...replies.map((each) => (each instanceof Error ? Object.assign(each, { name: 'ReplyError' }) : each)))
  expect(judgeReturn({ redis: redis.adapter, session, connector: undefined }, false)).toBe(verdict)
})

it('a connection is kept on its way to another node, and replaced if it has ended or its callback may still use it', async () => {
  const { redis, session, lose } = deliver()
  const pooled = { redis: redis.adapter, session, connector: undefined }
  await lose()
  expect([judgeReturn(pooled, false), judgeReturn(pooled, true)]).toEqual(['keep', 'replace'])
  redis.setStatus('end')
  expect(judgeReturn(pooled, false)).toBe('replace')
})
