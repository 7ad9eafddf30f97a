import type { RedisOptions } from 'ioredis'
import { parseNatMap } from './address.js'
import { checkCredentials, checkDatabase, checkJoinWrites, checkMasterName, checkRole } from './checks.js'
import { type OptionSources, VARIABLES, variable } from './environment.js'
import { fillIn, type Merged } from './layers.js'
import { sentinelProvenance } from './provenance.js'
import type { ResolvedSentinel, Secrets, Seed } from './resolved.js'
import { readSecrets, type SecretSources, secretsKey, textSource, tlsSources } from './secrets.js'

type Behaviour = Pick<ResolvedSentinel, 'timing' | 'failover' | 'loss' | 'resend' | 'once' | 'reads'>

interface Choice {
  readonly merged: Merged
  readonly seeds: readonly Seed[]
  readonly behaviour: Behaviour
  /** The scheme of the URL asks for TLS on both sides. */
  readonly tlsScheme: boolean
  /** Given where the environment has named the sentinels, and so may name the rest as well. */
  readonly environment?: OptionSources
}

const withMasterName = (merged: Merged, environment: OptionSources | undefined): Merged => {
  const isNamed = merged.values.name !== undefined && merged.values.name !== null
  const name = isNamed || !environment ? undefined : variable(VARIABLES.name, environment)
  return name ? fillIn(merged, { source: name.source, values: { name: name.read() } }) : merged
}

/** How to reach what the sentinels announce: said beside their address, as it is true from the same place alone. */
const withNatMap = (merged: Merged, environment: OptionSources | undefined): Merged => {
  const map = environment && variable(VARIABLES.natMap, environment)
  return map ? fillIn(merged, { source: map.source, values: { natMap: parseNatMap(map.read(), map.source) } }) : merged
}

const sourcesOf = ({ merged, tlsScheme, environment }: Choice): SecretSources =>
  ({
    username: textSource('username', merged, environment),
    password: textSource('password', merged, environment),
    sentinelUsername: textSource('sentinelUsername', merged, environment),
    sentinelPassword: textSource('sentinelPassword', merged, environment),
    ...tlsSources({ merged, scheme: tlsScheme, environment }),
  }) as SecretSources

const forIoredis = ({ values }: Merged, secrets: Secrets, seeds: readonly Seed[], masterName: string): RedisOptions =>
  ({
    ...values,
    ...secrets,
    ...(secrets.tls ? { enableTLSForSentinelMode: true } : {}),
    sentinels: seeds.map((seed) => ({ ...seed })),
    name: masterName,
  }) as RedisOptions

/** A client that goes through sentinels, wherever these were named. */
export const resolveSentinel = (choice: Choice): ResolvedSentinel => {
  const merged = withNatMap(withMasterName(choice.merged, choice.environment), choice.environment)
  checkDatabase(merged)
  const { seeds, behaviour } = choice
  const facts = { seeds, ...behaviour, masterName: checkMasterName(merged), role: checkRole(merged) }
  const sources = sourcesOf({ ...choice, merged })
  const secrets = readSecrets(sources)
  const sentinelCredentials = checkCredentials(merged, 'sentinelCredentials')
  return {
    kind: 'sentinel',
    ...facts,
    joinWrites: checkJoinWrites(merged),
    credentials: checkCredentials(merged, 'credentials'),
    sentinelCredentials,
    ioredis: forIoredis(merged, secrets, seeds, facts.masterName),
    readSecrets: () => readSecrets(sources),
    secretsKey: secretsKey(sources, sentinelCredentials),
    provenance: sentinelProvenance({ merged, sources, secrets }, facts),
  }
}
