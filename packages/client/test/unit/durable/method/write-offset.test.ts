import { expect, it } from 'vitest'
import { WriteOffset } from '../../../../src/durable/method/write-offset.js'
import { rememberServer, type ServerDescription } from '../../../../src/server/description.js'
import { UserPermissions } from '../../../../src/server/permissions.js'
import { ManualClock } from '../../delivery/manual-clock.js'

const INFO = 'role:master\r\nmaster_replid:one\r\nmaster_repl_offset:10'

const start = (runId?: string) => {
  const [socket, clock] = [{}, new ManualClock()]
  rememberServer(socket, { runId } as ServerDescription)
  return { socket, clock, offset: new WriteOffset(new UserPermissions(), clock) }
}

it('ROLE takes the replication ID from a recent INFO', () => {
  const { socket, clock, offset } = start('a')
  expect(offset.encode(socket)).toContain('INFO')
  offset.receive?.(INFO)
  expect(offset.encode(socket)).toContain('ROLE')
  offset.receive?.(['master', 20, []])
  expect(offset.point).toEqual({ history: 'one', offset: 20 })
  clock.advance(100)
  expect(offset.encode(socket)).toContain('INFO')
})

it('the offset behind an earlier attempt does not count', () => {
  const { socket, offset } = start('a')
  offset.encode(socket)
  const { receive } = offset
  offset.encode(socket)
  receive?.(INFO)
  expect(offset.point).toBeUndefined()
})

it('a user without INFO asks nothing, and expects no reply', () => {
  const { socket, offset } = start()
  expect([offset.encode(socket), offset.receive]).toEqual([undefined, undefined])
})
