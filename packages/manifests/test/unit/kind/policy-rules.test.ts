import { render } from '@switchmaster/manifests'
import { expect, test } from 'vitest'
import { type Policy, type PolicyPod, policyRules } from '../../kind/overlays/policies/rules.js'

const pod = (ip: string, labels: Record<string, string>): PolicyPod => ({ ip, labels })
const PODS = [pod('10.0.0.1', { app: 'redis' }), pod('10.0.0.2', { client: 'yes' }), pod('10.0.0.3', {})]
const policy = (spec: Partial<Policy['spec']>): Policy => ({
  spec: { podSelector: { matchLabels: { app: 'redis' } }, policyTypes: ['Ingress'], ...spec },
})
const ports = [{ port: 6379, protocol: 'TCP' }]

const appended = (...policies: readonly Policy[]): readonly string[] =>
  policyRules(policies, PODS)
    .split('\n')
    .filter((line) => line.startsWith('-A'))

test('whom a policy names gets in at its ports, and nobody else does', () => {
  const from = [{ podSelector: { matchExpressions: [{ key: 'client', operator: 'In', values: ['yes'] }] } }]
  expect(appended(policy({ ingress: [{ from, ports }] }))).toEqual([
    '-A SM-POLICY-IN -d 10.0.0.1 -s 10.0.0.2 -p tcp --dport 6379 -j RETURN',
    '-A SM-POLICY-IN -d 10.0.0.1 -j DROP',
  ])
})

test('what one policy lets through no other one forbids, and each direction is for itself', () => {
  const dns = policy({ policyTypes: ['Egress'], egress: [{ ports: [{ port: 53, protocol: 'UDP' }] }] })
  const nothing = policy({ policyTypes: ['Ingress', 'Egress'] })
  expect(appended(nothing, dns)).toEqual([
    '-A SM-POLICY-IN -d 10.0.0.1 -j DROP',
    '-A SM-POLICY-OUT -s 10.0.0.1 -p udp --dport 53 -j RETURN',
    '-A SM-POLICY-OUT -s 10.0.0.1 -j DROP',
  ])
})

test('what is not translated is refused', () => {
  const from = [{ namespaceSelector: { matchLabels: { team: 'a' } } }]
  expect(() => appended(policy({ ingress: [{ from }] }))).toThrow('Peers by matchLabels are not translated')
})

test('every policy of the manifests is translated', () => {
  const overlays = ['metrics', 'haproxy', 'role-labels', 'backup']
  const policies = render({ overlays, noPassword: true }).filter(({ kind }) => kind === 'NetworkPolicy')
  expect(policies).toHaveLength(6)
  const labels = { 'app.kubernetes.io/name': 'switchmaster', 'app.kubernetes.io/component': 'redis' }
  const rules = policyRules(policies as unknown as Policy[], [pod('10.0.0.1', labels)])
  expect(rules).toContain('-A SM-POLICY-IN -d 10.0.0.1 -s 10.0.0.1 -p tcp --dport 6380 -j RETURN')
  expect(rules).toContain('-A SM-POLICY-OUT -s 10.0.0.1 -j DROP')
})
