import { spawnSync } from 'node:child_process'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { valueAt } from '../../../src/chart/places.js'
import { REFUSALS } from '../../../src/cluster/refusals.js'
import type { JsonObject } from '../../../src/kustomize/json.js'
import { fakeKubernetes } from '../fake-kubernetes.js'
import { CHART, find, folderWith, HELMS, helmMissing, objectsOf, problemsOf, releaseOf } from './helm.js'

const configOf = (objects: readonly JsonObject[]) =>
  objects.find((object) => valueAt(object, ['data', 'master-name']) !== undefined)?.data as Record<string, string>

const passwordsOf = (objects: readonly JsonObject[]): Record<string, string> =>
  Object.fromEntries(
    Object.entries(find(objects, 'Secret', 'orders-redis-auth')?.data ?? {}).map(([key, value]) => [key, atob(value)]),
  )

/** Runs the pods' own reader on the setting users. */
const readInPod = (users: string) => {
  using folder = folderWith([['users', users]])
  const script = join(CHART, 'files/base/scripts/users.sh')
  return spawnSync('sh', [script, 'redis', join(folder.path, 'users')], { encoding: 'utf8' })
}

/** A namespace with the Secret mine. */
const withSecret = (texts: Readonly<Record<string, string>>) =>
  fakeKubernetes({
    '/api/v1/namespaces/shop/secrets/mine': {
      apiVersion: 'v1',
      kind: 'Secret',
      metadata: { name: 'mine' },
      data: Object.fromEntries(Object.entries(texts).map(([key, text]) => [key, btoa(text)])),
    },
  })

const ADMINISTRATORS = { password: 'a', 'sentinel-password': 'b' }
const ALL = { ...ADMINISTRATORS, 'program-password': 'c', 'listener-password': 'd' }

describe.skipIf(helmMissing)("the chart's users", { timeout: 60_000 }, () => {
  it("get passwords of their own in the chart's Secret, which every render repeats", async () => {
    const render = async (auth: JsonObject) => passwordsOf(await objectsOf({ auth }))
    const made = await render({ password: 'a' })
    expect(new Set([made.password, made['program-password'], made['listener-password']]).size).toBe(3)
    expect(await render({ password: 'a', users: { program: { password: 'p"\\ :#' } } })).toEqual({
      ...made,
      'program-password': 'p"\\ :#',
    })
  })

  it.for<[JsonObject, string, string]>([
    [{ password: 'a' }, 'all', 'a'],
    [{ password: 'a', sentinel: false }, 'redis', ''],
    [{ enabled: false }, 'none', ''],
  ])('with %j have the setting auth=%s', async ([auth, setting, sentinelPassword]) => {
    const objects = await objectsOf({ auth })
    expect([configOf(objects).auth, passwordsOf(objects)['sentinel-password']]).toEqual([setting, sentinelPassword])
  })

  it.for(HELMS)('become lines that the pods accept, with %s', async (helm) => {
    const users = {
      billing: { redis: '~billing:*\n  &billing:* CHANNELS\n', sentinel: '' },
      program: { redis: '+restore', sentinel: null },
      gone: null,
    }
    const setting = configOf(await objectsOf({ auth: { existingSecret: 'mine', users } }, { helm })).users ?? ''
    expect(setting).toBe('redis billing ~billing:* &billing:* CHANNELS\nsentinel billing\nredis program +restore')
    expect(readInPod(setting).stdout).toMatch(/^billing declared .* ~billing:\* /m)
  })

  it('are refused for the same names and common rules as in the pods', async () => {
    const rules = [
      '&*',
      'allchannels',
      '(+publish &*)',
      '&__*',
      '&__sentinel__:*',
      '&__sentinel__:hello',
      'nopass',
      'reset',
      '+get >hunter2',
      '#abc',
      '&__switchmaster__:*',
      '&a*',
      '~* resetkeys',
      'CHANNELS',
      '~a#b',
    ]
    const users = [
      ...rules.map((redis, index) => [`user-${index}`, redis] as const),
      ...['default', 'sentinel', 'Billing', 'a_b'].map((name) => [name, ''] as const),
    ]
    const declared = Object.fromEntries(users.map(([name, redis]) => [name, { redis }]))
    const problems = await problemsOf({ auth: { existingSecret: 'mine', users: declared } })
    expect(
      users.filter(([name]) => problems.some((problem) => new RegExp(`users\\.${name}[. ]|"${name}"`).test(problem))),
    ).toEqual(users.filter(([name, redis]) => readInPod(`redis ${name} ${redis}`).status !== 0))
    expect(problems).toHaveLength(14)
    expect(problems.join()).not.toContain('hunter2')
  })

  it.for<[JsonObject, string]>([
    [{ password: 'a', users: { billing: { redis: '' } } }, 'auth.users.billing has no password'],
    [{ password: 'a', users: { billing: { password: 'b' } } }, 'auth.users.billing would exist on no server'],
    [{ password: 'a', users: { program: { password: 'ä' } } }, 'auth.users.program.password is invalid'],
    [{ password: 'a', users: { program: { password: 'a' } } }, "has an administrator's password"],
    [{ password: 'a', users: { exporter: { password: 'b' } } }, 'auth.users.exporter.password cannot be set'],
    [{ existingSecret: 'mine', users: { program: { password: 'b' } } }, 'are both set'],
    [{ password: 'a', sentinel: false, sentinelPassword: 'b' }, 'auth.sentinel is false, but'],
  ])('are refused with %j', async ([auth, problem]) => {
    expect(await problemsOf({ auth })).toEqual([expect.stringContaining(problem)])
  })

  it('reach the servers beside keys of other names, and no required volume lists them', async () => {
    const auth = {
      existingSecret: 'mine',
      existingSecretPasswordKey: 'redis-password',
      users: { billing: { redis: '' } },
    }
    const objects = await objectsOf({ auth, haproxy: { enabled: true }, roleLabels: { enabled: true } })
    const volumes = objects.flatMap((object) => {
      const source = ['spec/template/spec', 'spec']
        .map((pod) => valueAt(object, `${pod}/volumes/auth/secret`.split('/')))
        .find(Boolean)
      return source ? [{ kind: object.kind, ...(source as { optional?: boolean; items: { path: string }[] }) }] : []
    })
    expect(volumes.map(({ kind }) => kind).sort()).toEqual([
      'Deployment',
      'Deployment',
      'Pod',
      'StatefulSet',
      'StatefulSet',
    ])
    for (const { kind, optional, items } of volumes) {
      const paths = items.map(({ path }) => path)
      if (kind !== 'StatefulSet') expect(paths).toEqual(Object.keys(ADMINISTRATORS))
      else expect([optional, paths]).toEqual([true, expect.arrayContaining([...Object.keys(ALL), 'billing-password'])])
    }
  })

  it.for<[string, Record<string, string>, JsonObject, string[]]>([
    ['of 0.4.0', ADMINISTRATORS, {}, []],
    ['with an empty password', { ...ALL, password: '\n' }, {}, ['The key password of the Secret mine']],
    ['with an empty sentinel-password', { ...ALL, 'sentinel-password': '' }, {}, ['or set auth.sentinel to false']],
    ['whose sentinels are meant to be open', { ...ALL, 'sentinel-password': '' }, { sentinel: false }, []],
    ['whose sentinels are not open', ALL, { sentinel: false }, ['auth.sentinel is false, but the Secret']],
    [
      'with an empty key of another name',
      { own: '' },
      { existingSecretPasswordKey: 'own' },
      ['The key own ', 'The key own '],
    ],
    ["with an empty user's password", { ...ALL, 'program-password': '' }, {}, ['The key program-password ']],
    [
      'with a shared password',
      { ...ALL, 'listener-password': 'a' },
      {},
      [REFUSALS.passwordIsAdministrators('mine', 'listener-password')],
    ],
    [
      'without a declared user',
      ALL,
      { users: { billing: { redis: '' }, exporter: { redis: '+time' } } },
      [REFUSALS.secretLacksKeys('mine', 'shop', 'billing-password')],
    ],
  ])('are checked against a live Secret %s', async ([, texts, auth, problems]) => {
    await using kubernetes = await withSecret(texts)
    expect(await problemsOf({ auth: { existingSecret: 'mine', ...auth } }, { cluster: kubernetes.kubeConfig })).toEqual(
      problems.map((problem) => expect.stringContaining(problem)),
    )
  })

  it('are all that the notes give an application, with a command for the keys that the Secret lacks', async () => {
    const notesWith = async (texts: Record<string, string>) => {
      await using kubernetes = await withSecret(texts)
      return (await releaseOf({ auth: { existingSecret: 'mine' } }, { cluster: kubernetes.kubeConfig })).notes
    }
    const notes = await notesWith(ALL)
    expect(notes.match(/(?<=key )\S*password/g)).toEqual(['program-password', 'listener-password'])
    expect(notes).not.toContain('kubectl patch')
    expect(await notesWith({ ...ADMINISTRATORS, 'program-password': 'c' })).toContain(
      `--patch "stringData: { listener-password: '$(password)' }"`,
    )
  })
})
