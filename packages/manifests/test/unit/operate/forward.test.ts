import { spawnSync } from 'node:child_process'
import { expect, it } from 'vitest'
import { environmentOf, exported, loginFor, mixed } from '../../../src/operate/forward/environment.js'
import { readWhereabouts } from '../../../src/operate/forward/whereabouts.js'

const SAID = ['redis-0 10.96.0.1 31379 6379', 'sentinel-0 fd00::2 26379 26379', 'REDIS_PASSWORD_FILE J3MgZQo='].join(
  '\n',
)

it('forward: what a pod prints is what a program outside has to know', () => {
  const { servers, secrets } = readWhereabouts(SAID)
  expect(servers.map(({ listensOn }) => listensOn)).toEqual([6379, 26379])
  expect(secrets).toEqual({ REDIS_PASSWORD_FILE: "'s e\n" })
  const reachable = servers.map((server, index) => ({ ...server, at: `127.0.0.1:700${index}` }))
  expect(environmentOf(reachable, 'mymaster')).toEqual({
    REDIS_SENTINELS: '127.0.0.1:7001',
    REDIS_NAT_MAP: '10.96.0.1:31379=127.0.0.1:7000,[fd00::2]:26379=127.0.0.1:7001',
  })
  expect(environmentOf(reachable, 'main')).toMatchObject({ REDIS_SENTINEL_MASTER_NAME: 'main' })
})

it("forward: an application gets its own users where they exist, and an operator's command the administrators", () => {
  const lines = Object.entries({
    REDIS_PASSWORD_FILE: 'a',
    REDIS_SENTINEL_PASSWORD_FILE: 'b',
    program: 'c',
    listener: '\n',
  })
  const whereabouts = readWhereabouts(lines.map(([name, text]) => `${name} ${btoa(text)}`).join('\n'))
  expect(loginFor('application', whereabouts)).toEqual({
    names: { REDIS_USERNAME: 'program' },
    secrets: { REDIS_PASSWORD_FILE: 'c', REDIS_SENTINEL_PASSWORD_FILE: 'b' },
  })
  expect(loginFor('administrator', whereabouts)).toEqual({
    names: {},
    secrets: { REDIS_PASSWORD_FILE: 'a', REDIS_SENTINEL_PASSWORD_FILE: 'b' },
  })
})

it('forward: a shell takes the variables as they are meant', () => {
  const lines = exported({ REDIS_PASSWORD_FILE: "/tmp/o'b $HOME/x" })
  const { stdout } = spawnSync('sh', ['-c', `${lines.join('\n')}\nprintf %s "$REDIS_PASSWORD_FILE"`], {
    encoding: 'utf8',
  })
  expect(stdout).toBe("/tmp/o'b $HOME/x")
})

it('forward: a program gets its own environment, without what says the same otherwise', () => {
  const own = { PATH: '/bin', REDIS_USERNAME: 'program', REDIS_PASSWORD: 'old', REDIS_SENTINELS_FILE: 'list' }
  const environment = { REDIS_PASSWORD_FILE: 'p', REDIS_SENTINELS: 's' }
  expect(mixed(own, environment)).toEqual({ PATH: '/bin', ...environment })
})
