import { describe, expect, it } from 'vitest'
import { neededSecrets } from '../../src/cluster/needed-secrets.js'
import type { RenderOptions } from '../../src/options/options.js'
import { render } from '../../src/render/render.js'

const needed = (options: RenderOptions) => neededSecrets(render(options))
const AUTH = ['password', 'sentinel-password']
const TLS = ['ca.crt', 'tls.crt', 'tls.key']

describe('the Secrets that have to be there', () => {
  it('are none where the manifests have their own', () => {
    expect(needed({ noPassword: true })).toEqual([])
    expect(needed({ password: 'x', overlays: ['metrics', 'haproxy', 'role-labels'] })).toEqual([])
    expect(needed({ classic: true })).toEqual([])
  })

  it('are the one with the passwords where nobody has said these, for every pod that reads it', () => {
    const overlays = ['metrics', 'haproxy', 'role-labels']
    const objects = render({ overlays })
    expect(neededSecrets(objects)).toEqual([{ name: 'redis-auth', keys: AUTH }])
    // A server says what it waits for; whatever else starts without its password would go on without it.
    const optional = JSON.stringify(objects.filter(({ kind }) => kind === 'Deployment'))
    expect(optional).toContain('redis-auth')
    expect(optional).not.toContain('"optional":true')
    const exporters = objects.flatMap((object) =>
      object.kind === 'StatefulSet' ? (object.spec?.template.spec?.containers ?? []) : [],
    )
    expect(JSON.stringify(exporters)).not.toContain('"optional":true')
  })

  it('are those with which a Job is configured, and not what it uses where it is there', () => {
    expect(needed({ noPassword: true, overlays: ['backup'] })).toEqual([])
    expect(needed({ noPassword: true, overlays: ['backup-s3'] })).toEqual([{ name: 'redis-backup-s3', keys: [] }])
  })

  it('are those of the overlay tls and of the user, with every key that the scripts wait for', () => {
    expect(needed({ noPassword: true, overlays: ['tls'] })).toEqual([{ name: 'redis-tls', keys: TLS }])
    expect(needed({ secret: 'mine', overlays: ['tls'], name: 'orders' })).toEqual([
      { name: 'redis-tls', keys: TLS },
      { name: 'mine', keys: AUTH },
    ])
  })

  it('are those of patches, with the keys that these name', () => {
    const patch = JSON.stringify([
      {
        op: 'add',
        path: '/spec/template/spec/volumes/-',
        value: { name: 'x', secret: { secretName: 'x', items: [{ key: 'k', path: 'p' }] } },
      },
      {
        op: 'add',
        path: '/spec/template/spec/containers/0/env/-',
        value: { name: 'Y', valueFrom: { secretKeyRef: { name: 'y', key: 'k' } } },
      },
      {
        op: 'add',
        path: '/spec/template/spec/containers/0/env/-',
        value: { name: 'Z', valueFrom: { secretKeyRef: { name: 'z', key: 'k', optional: true } } },
      },
    ])
    expect(needed({ noPassword: true, patches: [{ target: { kind: 'StatefulSet', name: 'redis' }, patch }] })).toEqual([
      { name: 'x', keys: ['k'] },
      { name: 'y', keys: ['k'] },
    ])
  })
})
