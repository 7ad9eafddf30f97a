/** The clients whose speed is compared, with their names in the tables. */
export const CONTESTANT_LABELS = {
  switchmaster: 'Switchmaster',
  'node-redis': 'node-redis',
  'node-redis-resp2': 'node-redis, RESP2',
  ioredis: 'ioredis',
  'ioredis-pipelining': 'ioredis, pipelining',
  'iovalkey-pipelining': 'iovalkey, pipelining',
  glide: 'GLIDE',
  'raw-socket': 'Raw socket',
} as const

export type Contestant = keyof typeof CONTESTANT_LABELS

export const CONTESTANTS = Object.keys(CONTESTANT_LABELS) as readonly Contestant[]

/** The raw socket is no peer, because it decodes nothing. */
export const PEERS: readonly Contestant[] = CONTESTANTS.filter(
  (name) => name !== 'switchmaster' && name !== 'raw-socket',
)

export const peerCalled = (name: string): Contestant => {
  const peer = PEERS.find((candidate) => candidate === name)
  if (peer) return peer
  throw new Error(`Unknown peer ${name}. Choose from: ${PEERS.join(', ')}.`)
}
