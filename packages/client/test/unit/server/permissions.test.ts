import { expect, it } from 'vitest'
import { Permissions } from '../../../src/server/permissions.js'

const DENIED = new Error('NOPERM this user has no permissions')
const [A, B] = [
  { host: 'a', port: 1 },
  { host: 'b', port: 1 },
]

it('a denial concerns one command, one user and one node', () => {
  const permissions = new Permissions()
  permissions.of(undefined).note('wait', DENIED)
  permissions.onReplica('default', B).note('info', DENIED)
  expect(permissions.of('default').allows('wait')).toBe(false)
  expect(permissions.of('default').allows('info')).toBe(true)
  expect(permissions.of('other').allows('wait')).toBe(true)
})

it('a success ends a denial, and another error changes nothing', () => {
  const user = new Permissions().of('app')
  const busy = new Error('BUSY Redis is busy')
  const allowed = [busy, new Error("ERR unknown command 'WAIT'"), busy, undefined, 0].map((reply) => {
    user.note('wait', reply)
    return user.allows('wait')
  })
  expect(allowed).toEqual([true, false, false, false, true])
})

it('new connections retry less and less often, and at once on a new master', () => {
  const permissions = new Permissions()
  const user = permissions.of('app')
  const triedAt = Array.from({ length: 200 }, (_, second) => second).filter((second) => {
    permissions.expire('app', A, second * 1000)
    return user.allows('role') && user.note('role', DENIED)
  })
  expect(triedAt).toEqual([0, 1, 3, 7, 15, 31, 63, 123, 183])
  permissions.expire('app', B, 200_000)
  expect(user.allows('role')).toBe(true)
})
