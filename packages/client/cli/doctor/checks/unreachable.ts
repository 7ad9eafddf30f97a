import { isHeldDown } from '../../cluster/observation.js'
import { hasSpoken, type Layer, type Unreached } from '../../cluster/visit.js'
import type { Check } from '../check.js'
import { isMisnamed } from './announced.js'

/** Why a server was not reached, with what that usually comes from. */
export const reasonFor = ({ reason }: Unreached): string =>
  reason.includes('ECONNREFUSED') ? `${reason}: the server is not running, or is not bound to this address` : reason

const MEANS = 'Clients on this machine cannot connect.'

/** The sentinels tell what the servers call themselves, in their own network. */
const ANOTHER_NETWORK =
  'If the address belongs to another network, announce a reachable one or set natMap (REDIS_NAT_MAP).'

const LAYERS: Readonly<Record<Layer, Pick<Check, 'code' | 'trigger' | 'means' | 'cure' | 'command' | 'commandFor'>>> = {
  name: {
    code: 'name-not-resolved',
    trigger: "A server's host name does not resolve on this machine.",
    means: MEANS,
    cure: `${ANOTHER_NETWORK} Otherwise, fix the name or DNS:`,
    command: 'getent hosts {host}',
  },
  route: {
    code: 'not-reachable',
    trigger: 'The TCP connection to a server fails, and no sentinel reports it as down.',
    means: `${MEANS} The server is stopped, or blocked by a firewall or NetworkPolicy.`,
    cure: `${ANOTHER_NETWORK} Otherwise, test from the server's machine:`,
    command: 'redis-cli -h {host} -p {port} PING',
  },
  tls: {
    code: 'tls-fails',
    trigger: 'The TLS handshake fails, or a server closes a plaintext connection without replying.',
    means: `${MEANS} The certificate is untrusted, only one side uses TLS, or the server is at maxclients.`,
    cure: 'Set REDIS_TLS_CA (and REDIS_TLS_CERT, REDIS_TLS_KEY) only if the server uses TLS. Show its certificates:',
    command: 'openssl s_client -connect {address} -showcerts </dev/null',
  },
  room: {
    code: 'clients-at-limit',
    trigger: 'A server rejects the connection with `max number of clients reached`.',
    means: 'New clients, sentinels, replicas and redis-cli cannot connect.',
    cure: 'Stop an application to free a connection, then list the connections. Raise maxclients if needed:',
    command: 'redis-cli -h {host} -p {port} CLIENT LIST',
  },
  protection: {
    code: 'protected-mode',
    trigger: 'A server rejects the connection with `DENIED`.',
    means: 'The server has no password, so it accepts only local connections.',
    cure:
      'Set a password on that host (stop a sentinel first), and then on replicas (masterauth), sentinels ' +
      '(auth-pass) and clients:',
    command: 'redis-cli -p {port} CONFIG SET requirepass NEW-PASSWORD',
    // A sentinel has no CONFIG command.
    commandFor: { sentinel: "echo 'requirepass NEW-PASSWORD' >> sentinel.conf" },
  },
  password: {
    code: 'password-refused',
    trigger: 'A server rejects `AUTH`, or replies `NOAUTH`.',
    means: 'Clients with this environment cannot authenticate.',
    cure:
      'Set REDIS_PASSWORD and REDIS_USERNAME (for sentinels, REDIS_SENTINEL_PASSWORD and ' +
      'REDIS_SENTINEL_USERNAME). Show the current settings:',
    command: 'switchmaster env',
  },
  answer: {
    code: 'no-answer',
    trigger:
      'A connected server does not reply within a third of `--timeout`, or a sentinel address belongs to a data node.',
    means: 'The server is stalled or overloaded, or another service uses this port.',
    cure: 'Test it:',
    command: 'redis-cli -h {host} -p {port} PING',
  },
}

/** What is out of reach from here, though no sentinel holds it to be down: one check for each step of the way. */
export const unreachable: readonly Check[] = (Object.keys(LAYERS) as Layer[]).map((layer) => ({
  ...LAYERS[layer],
  severity: 'critical',
  find: (observation) =>
    [...observation.sentinels, ...observation.nodes].flatMap((server) => {
      const { host, port, seen } = server
      if (seen.type !== 'unreached' || seen.layer !== layer) return []
      if (!hasSpoken(seen) && isHeldDown(observation, server)) return []
      if (isMisnamed(observation, server)) return []
      return [{ host, port, found: `${reasonFor(seen)}.` }]
    }),
}))
