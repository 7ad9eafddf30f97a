import { describe, expect, it } from 'vitest'
import { checkLiveness, judgeListed, type Silence } from '../../../src/connection/liveness.js'
import { hasProgressed } from '../../../src/connection/silence-guard.js'
import { UserPermissions } from '../../../src/server/permissions.js'

describe('progress on a connection', () => {
  const before = { received: 10, unsent: 0 }

  it.each([
    ['nothing has changed', before, {}, false],
    ['a part of a reply has arrived', before, { received: 20 }, true],
    ['a part of a large command has left', { ...before, unsent: 900 }, { unsent: 500 }, true],
    ['a large command is stuck', { ...before, unsent: 900 }, {}, false],
    ['the application has filled the buffer of a dead connection', before, { unsent: 900 }, false],
  ])('%s', (_, sample, change, expected) => {
    expect(hasProgressed(sample, { ...sample, ...change })).toBe(expected)
  })
})

const SILENCE: Silence = {
  runId: 'a',
  clientId: '7',
  awaits: 'reply',
  bytes: 10,
  silentMs: 10_000,
  sinceKeepaliveMs: 5000,
}

describe("the server's view of a silent connection", () => {
  const line = (fields: object) =>
    Object.entries({ id: 7, idle: 5, flags: 'N', qbuf: 0, 'qbuf-free': 99, 'argv-mem': 0, ...fields })
      .map((field) => field.join('='))
      .join(' ')

  it.each([
    ['it is gone', '', 'unblocking', 'dead'],
    ['the keepalive has not arrived', line({ idle: 10, flags: 'b' }), 'unblocking', 'dead'],
    ['it is blocked', line({ flags: 'b' }), 'unblocking', 'alive'],
    ['it is paused', line({ flags: 'b' }), 'reply', 'alive'],
    ['an upload is arriving', line({ idle: 0, qbuf: 4000 }), 'reply', 'alive'],
    ['an upload is stuck', line({ idle: 12, qbuf: 4000 }), 'reply', 'dead'],
    ['the reply was lost', line({}), 'reply', 'dead'],
    ['the reply to a blocking command was lost', line({}), 'unblocking', 'dead'],
    ['it monitors', line({ flags: 'O' }), 'nothing', 'alive'],
  ] as const)('%s', (_, listed, awaits, verdict) => {
    expect(judgeListed(listed, { ...SILENCE, awaits }, 0)).toBe(verdict)
  })

  it('is unknown while a script keeps the server busy', async () => {
    const ask = async () => ({ runId: 'a', replies: [new Error('BUSY Redis is busy running a script.')] })
    expect(await checkLiveness(SILENCE, ask, () => 0, new UserPermissions())).toBe('unknown')
  })

  it('counts for nothing if another server has taken the address', async () => {
    const ask = async () => ({ runId: 'b', replies: [line({ flags: 'b' })] })
    expect(await checkLiveness(SILENCE, ask, () => 0, new UserPermissions())).toBe('dead')
  })
})
