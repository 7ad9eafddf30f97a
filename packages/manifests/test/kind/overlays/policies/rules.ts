import type { V1LabelSelector } from '@kubernetes/client-node'

/** One line of what a policy lets through: these pods, at these ports. Whoever is not named is everybody. */
interface Opening {
  readonly from?: readonly Peer[]
  readonly to?: readonly Peer[]
  readonly ports?: readonly { readonly port: number; readonly protocol: string }[]
}

interface Peer {
  readonly podSelector?: V1LabelSelector
  readonly namespaceSelector?: V1LabelSelector
}

/** A NetworkPolicy as Kubernetes tells it, as far as the manifests make use of it. */
export interface Policy {
  readonly spec: {
    readonly podSelector: V1LabelSelector
    readonly policyTypes: readonly Direction[]
    readonly ingress?: readonly Opening[]
    readonly egress?: readonly Opening[]
  }
}

/** A pod of the policies' namespace. */
export interface PolicyPod {
  readonly ip: string
  readonly labels: Readonly<Record<string, string>>
}

type Direction = 'Ingress' | 'Egress'

/** A chain for each direction, and which end of a packet is the pod that a policy is about. */
const SIDES = {
  Ingress: { chain: 'SM-POLICY-IN', openings: 'ingress', peers: 'from', pod: '-d', peer: '-s' },
  Egress: { chain: 'SM-POLICY-OUT', openings: 'egress', peers: 'to', pod: '-s', peer: '-d' },
} as const

export const CHAINS: readonly string[] = Object.values(SIDES).map(({ chain }) => chain)

const selectedBy =
  ({ matchLabels = {}, matchExpressions = [] }: V1LabelSelector) =>
  ({ labels }: PolicyPod): boolean =>
    Object.entries(matchLabels).every(([key, value]) => labels[key] === value) &&
    matchExpressions.every(({ key, operator, values = [] }) => {
      if (operator !== 'In') throw new Error(`The operator ${operator} of ${key} is not translated.`)
      return values.includes(labels[key] ?? '')
    })

/** Pods of other namespaces are not there to be told of. */
const podsOf = ({ podSelector = {}, namespaceSelector = {}, ...rest }: Peer, pods: readonly PolicyPod[]) => {
  const unknown = [...Object.keys(rest), ...Object.keys(namespaceSelector)]
  if (unknown.length > 0) throw new Error(`Peers by ${unknown.join(' and ')} are not translated.`)
  return pods.filter(selectedBy(podSelector))
}

const rulesFor = (direction: Direction, policies: readonly Policy[], pods: readonly PolicyPod[]): readonly string[] => {
  const { chain, openings, peers, pod, peer } = SIDES[direction]
  const inForce = policies
    .filter(({ spec }) => spec.policyTypes.includes(direction))
    .map(({ spec }) => ({ selected: pods.filter(selectedBy(spec.podSelector)), lets: spec[openings] ?? [] }))
  const passes = inForce.flatMap(({ selected, lets }) =>
    lets.flatMap(({ ports, ...who }) => {
      const others = who[peers]?.flatMap((each) => podsOf(each, pods)).map(({ ip }) => ` ${peer} ${ip}`) ?? ['']
      const where = ports?.map(({ port, protocol }) => ` -p ${protocol.toLowerCase()} --dport ${port}`) ?? ['']
      return selected.flatMap(({ ip }) =>
        others.flatMap((other) => where.map((at) => `-A ${chain} ${pod} ${ip}${other}${at} -j RETURN`)),
      )
    }),
  )
  const ends = inForce.flatMap(({ selected }) => selected.map(({ ip }) => `-A ${chain} ${pod} ${ip} -j DROP`))
  return [...new Set([...passes, ...ends])]
}

/**
 * NetworkPolicies as `iptables-restore` takes them, for the packets that a node hands on: by then they have the addresses
 * of pods and not of Services. What any policy lets through passes, all else of the pods that one selects does not.
 */
export const policyRules = (policies: readonly Policy[], pods: readonly PolicyPod[]): string =>
  [
    '*filter',
    ...CHAINS.map((chain) => `:${chain} - [0:0]`),
    ...rulesFor('Ingress', policies, pods),
    ...rulesFor('Egress', policies, pods),
    'COMMIT',
    '',
  ].join('\n')
