import { execFileSync } from 'node:child_process'
import { X509Certificate } from 'node:crypto'
import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { checkServerIdentity } from 'node:tls'
import { expect, onTestFinished, test } from 'vitest'
import { SHELLS, shell } from './shells.js'

const HOSTS = [
  'pay-redis-sentinel',
  'redis-sentinel',
  'pay-redis-0.t.svc.cluster.local',
  'pay-redis-0.t.svc.cluster1',
  'a.b.t.svc.cluster.local',
  'redis.example',
  '203.0.113.10',
]
const MANY = Array.from({ length: 30 }, (_, index) => `DNS:name-${index}.example.com`).join(',')

test.for([
  ['redis', 'DNS:*.t.svc.cluster.local,DNS:*.t.svc.cluster1,DNS:redis-sentinel,IP:203.0.113.10'],
  ['redis-sentinel', `critical,${MANY},DNS:PAY-redis-sentinel,DNS:*.example,IP:::1`],
  ['pay-redis-sentinel', 'IP:203.0.113.1'],
  ['pay-redis-sentinel', ''],
])('helm test rejects the same hosts as Node.js for the subject %s, case %#', ([subject, names]) => {
  const folder = mkdtempSync(join(tmpdir(), 'switchmaster-names-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  const file = join(folder, 'tls.crt')
  const key = ['-newkey', 'ec', '-pkeyopt', 'ec_paramgen_curve:P-256', '-nodes', '-keyout', join(folder, 'tls.key')]
  const extension = names ? ['-addext', `subjectAltName=${names}`] : []
  execFileSync('openssl', ['req', '-x509', ...key, '-subj', `/CN=${subject}`, ...extension, '-out', file], {
    stdio: 'ignore',
  })
  const certificate = new X509Certificate(readFileSync(file)).toLegacyObject()
  const rejected = HOSTS.filter((host) => checkServerIdentity(host, certificate) !== undefined)
  for (const command of SHELLS) {
    const text = shell(
      command,
      ['../../packages/manifests/chart-source/files/certificate-names'],
      `uncovered ${file} ${HOSTS.join(' ')}`,
    )
    expect(text.trim()).toBe(rejected.join(' '))
  }
})
