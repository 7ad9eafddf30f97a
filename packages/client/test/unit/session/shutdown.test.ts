import { expect, it } from 'vitest'
import { systemClock } from '../../../src/base/clock.js'
import { Shutdown } from '../../../src/session/shutdown.js'

it('a reconnect while close() waits for replies does not reopen the session', async () => {
  const shutdown = new Shutdown(systemClock)
  await shutdown.close(1000)
  shutdown.statusChanged('reconnecting')
  shutdown.statusChanged('connecting')
  expect(shutdown.state).toBe('closed')
})

it('a session that was closed and opened again reopens after disconnect() too', async () => {
  const shutdown = new Shutdown(systemClock)
  await shutdown.close(1000)
  shutdown.statusChanged('end')
  shutdown.reopen()
  shutdown.disconnect()
  shutdown.statusChanged('connecting')
  expect(shutdown.state).toBe('open')
})
