import { isHeldDown } from '../../cluster/opinion.js'
import { hasSpoken, type Layer } from '../../cluster/visit.js'
import type { Check } from '../check.js'
import { isMisnamed } from './announced.js'
import { reasonFor } from './reason.js'

const MEANS = 'Clients on this machine cannot use it either.'

/** The sentinels tell what the servers call themselves, in their own network. */
const ANOTHER_NETWORK =
  'Where only its own network knows this address, as with containers, let it announce one that everybody reaches (replica-announce-ip and -port, sentinel announce-ip and -port), or tell the clients here how to get there (natMap, REDIS_NAT_MAP).'

const LAYERS: Readonly<Record<Layer, Pick<Check, 'code' | 'trigger' | 'means' | 'cure' | 'command' | 'commandFor'>>> = {
  name: {
    code: 'name-not-resolved',
    trigger: 'The host name of a sentinel or data node does not resolve on this machine.',
    means: MEANS,
    cure: `${ANOTHER_NETWORK} Else correct the name, or the name service:`,
    command: 'getent hosts {host}',
  },
  route: {
    code: 'not-reachable',
    trigger: 'The TCP connection to a server fails, and no sentinel reports that server as down.',
    means: `${MEANS} Nothing listens there, or a firewall or NetworkPolicy is in between, or it is an address of another network.`,
    cure: `${ANOTHER_NETWORK} Else ask it on its own machine. If it answers there, something is in between; if not, start it:`,
    command: 'redis-cli -h {host} -p {port} PING',
  },
  tls: {
    code: 'tls-fails',
    trigger: 'The TLS handshake fails, or a server closes a connection without TLS before it replies.',
    means: `${MEANS} Its certificate is not trusted here, or one side speaks TLS and the other does not. A server that has as many clients as it may have hangs up in the same way.`,
    cure: 'Set REDIS_TLS_CA (and REDIS_TLS_CERT, REDIS_TLS_KEY) where it speaks TLS, none of them where it does not. See what it shows:',
    command: 'openssl s_client -connect {address} -showcerts </dev/null',
  },
  room: {
    code: 'clients-at-limit',
    trigger: 'A server rejects the connection with `max number of clients reached`.',
    means:
      'It has as many clients as it may have, and refuses every new one: programs, sentinels, replicas, and redis-cli.',
    cure: 'Stop a program that holds connections, until there is room for one more. Then see who has so many, and raise the limit where it is meant so (CONFIG SET maxclients):',
    command: 'redis-cli -h {host} -p {port} CLIENT LIST',
  },
  protection: {
    code: 'protected-mode',
    trigger: 'A server rejects the connection with `DENIED`.',
    means:
      'It has no password, and so it answers only programs on its own machine: no client, replica or sentinel elsewhere.',
    cure: 'Give it a password, and the same to its replicas (masterauth), sentinels (auth-pass) and clients. Or, where nobody else can reach it, switch this off, on its own machine (a sentinel has to be stopped for that):',
    command: 'redis-cli -p {port} CONFIG SET protected-mode no',
    // A sentinel has no CONFIG command.
    commandFor: { sentinel: "sed -i 's/^protected-mode yes/protected-mode no/' sentinel.conf" },
  },
  password: {
    code: 'password-refused',
    trigger: 'A server rejects `AUTH`, or replies `NOAUTH`.',
    means: 'Clients with this environment are refused.',
    cure: 'Set REDIS_PASSWORD and REDIS_USERNAME for data nodes, REDIS_SENTINEL_PASSWORD and REDIS_SENTINEL_USERNAME for sentinels. See what is used:',
    command: 'switchmaster env',
  },
  answer: {
    code: 'no-answer',
    trigger:
      'A server accepts the connection but does not reply within a third of `--timeout`, or a sentinel address belongs to a data node.',
    means:
      'It accepts connections and does not answer as it should: it is frozen or overloaded, or it is another program.',
    cure: 'See what it says:',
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
