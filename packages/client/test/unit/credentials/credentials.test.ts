import { expect, it, vi } from 'vitest'
import { systemClock } from '../../../src/base/clock.js'
import { Authentication, authOf } from '../../../src/credentials/authentication.js'
import { ProvidedCredentials } from '../../../src/credentials/provided.js'
import { SecretsKeeper } from '../../../src/credentials/secrets-keeper.js'
import type { CredentialsProvider } from '../../../src/options/types.js'
import { FakeRedis } from '../delivery/fake.js'

const signal = new AbortController().signal

it('all clients with one function share one answer, and ask again after a refusal', async () => {
  let asked = 0
  const provider = async () => ({ password: `secret ${++asked}` })
  const one = ProvidedCredentials.by(provider)
  expect(ProvidedCredentials.by(provider)).toBe(one)
  await Promise.all([one.known(signal), one.known(signal), one.renew()])
  expect(one.latest).toEqual({ username: undefined, password: 'secret 1' })
  one.refused()
  await one.known(signal)
  expect(one.latest?.password).toBe('secret 2')
})

it('nobody waits for an answer longer than it has time', async () => {
  const never = ProvidedCredentials.by(() => new Promise(() => {}))
  await expect(never.known(AbortSignal.timeout(10))).rejects.toThrow('timeout')
})

it('a question that is never answered is asked again for the next attempt', async () => {
  const answers = [new Promise<never>(() => {}), Promise.resolve({ password: 'secret' })]
  const provided = ProvidedCredentials.by(() => answers.shift() as Promise<{ password: string }>)
  await expect(provided.known(AbortSignal.timeout(10))).rejects.toThrow('timeout')
  await provided.known(signal)
  expect(provided.latest?.password).toBe('secret')
})

it('nor does it end the asking while a client is connected', async () => {
  const now = vi.spyOn(systemClock, 'now').mockReturnValue(0)
  try {
    const answers = [Promise.resolve({ password: 'old' }), new Promise<never>(() => {}), { password: 'new' }]
    const provided = ProvidedCredentials.by(() => answers.shift() as Promise<{ password: string }>)
    await provided.renew()
    now.mockReturnValue(systemClock.now() + 60_000)
    void provided.renew()
    now.mockReturnValue(systemClock.now() + 60_000)
    await provided.renew()
    expect(provided.latest?.password).toBe('new')
  } finally {
    now.mockRestore()
  }
})

it.each<[string, () => unknown, string]>([
  [
    'fails',
    () => Promise.reject(new Error('the vault is sealed')),
    'a function passed as an option threw an error (the vault is sealed)',
  ],
  ['throws', () => JSON.parse('x'), 'a function passed as an option threw an error'],
  ['gives nothing', () => undefined, 'Expected credentials() to return { username, password }'],
  ['gives a number', () => ({ password: 12345 }), 'Expected credentials() to return { username, password }'],
])('a provider that %s is CONFIG_INVALID, and shows no password', async (_how, provider, message) => {
  const error = await ProvidedCredentials.by(provider as CredentialsProvider)
    .known(signal)
    .catch((reason: unknown) => reason)
  expect(error).toMatchObject({ code: 'CONFIG_INVALID', message: expect.stringContaining(message) })
  expect(String(error)).not.toContain('12345')
})

it('what it gives wins over the options, and stays where it fails later', async () => {
  let answer: () => Promise<{ username?: string; password: string }> = async () => ({ password: 'new' })
  const keeper = new SecretsKeeper(
    () => ({ username: 'old', password: 'old' }),
    () => answer(),
  )
  const options = { username: 'old', password: 'old' }
  await keeper.renew(options)
  expect(options).toEqual({ username: 'old', password: 'new' })
  answer = () => Promise.reject(new Error('down'))
  keeper.refresh(options)
  expect(options.password).toBe('new')
})

it('a user without a password logs on as that user all the same', () => {
  expect(authOf({ username: 'app' })).toEqual(['app', undefined])
  expect(authOf({ username: 'app', password: 'secret' })).toEqual(['app', 'secret'])
  expect(authOf({ password: 'secret' })).toBe('secret')
  expect(authOf({})).toBeUndefined()
})

/** A connection that has logged on with `old` and is to do so with `new`; it keeps what it is sent. */
const connection = () => {
  const { adapter, sent } = new FakeRedis()
  adapter.use([])
  adapter.auth = 'old'
  return { client: new Authentication(adapter, { password: 'new' }), sent }
}

it('what a server refuses is tried again, and what it has taken is not', async () => {
  const { client, sent } = connection()
  const refused = client.update()
  sent[0]?.reject(new Error('WRONGPASS'))
  await expect(refused).rejects.toThrow('WRONGPASS')
  const taken = client.update()
  sent[1]?.resolve('OK')
  await taken
  await client.update()
  expect(sent.map(({ name, args }) => [name, ...args])).toEqual([
    ['auth', 'new'],
    ['auth', 'new'],
  ])
})

it('an AUTH whose connection is lost is not sent on the next one, which has logged on with what there is by then', async () => {
  const { client, sent } = connection()
  const renewed = client.update()
  client.status('closing')
  await renewed
  expect(sent[0]?.isSettled).toBe(true)
})
