import type { RedisOptions } from 'ioredis'
import { configError } from '../base/errors.js'
import { constant, type OptionSources, VARIABLES } from './environment.js'
import type { Merged } from './layers.js'
import { plainProvenance } from './provenance.js'
import type { ResolvedPlain } from './resolved.js'
import { readSecrets, type SecretSources, textSource, tlsFromEnvironment, tlsFromOption } from './secrets.js'

const finish = (merged: Merged, sources: SecretSources, ioredis: RedisOptions): ResolvedPlain => {
  if (merged.values.credentials) {
    throw configError(
      'The credentials option requires sentinels, but this client connects directly to a data node: use username ' +
        'and password.',
    )
  }
  const read = (): ReturnType<typeof readSecrets> => readSecrets(sources)
  const provenance = plainProvenance({ merged, sources, secrets: read() })
  return { kind: 'plain', ioredis, provenance, readSecrets: read }
}

const isText = (value: unknown): boolean => typeof value === 'string' || typeof value === 'number'

/** An address from the arguments: ioredis gets what it was given, and the environment is not asked. */
export const plainFromArguments = (given: Merged): ResolvedPlain => {
  const { values, sources } = given
  // Whatever ioredis takes for a password is its own affair here.
  const text = (name: 'username' | 'password') => (isText(values[name]) ? textSource(name, given) : undefined)
  const found = {
    username: text('username'),
    password: text('password'),
    tls: tlsFromOption(values.tls, sources.get('tls') ?? 'options'),
  }
  return finish(given, found as SecretSources, values as RedisOptions)
}

/** A plain address from `REDIS_URL`, with the secrets that the environment names beside it. */
export const plainFromEnvironment = (merged: Merged, scheme: boolean, environment: OptionSources): ResolvedPlain => {
  const { values, sources } = merged
  const implied = scheme ? constant({}, sources.get('host') ?? VARIABLES.url, 'scheme') : undefined
  // TLS through a Unix socket makes no sense, whatever else the variables are set for.
  const fromVariables = values.path ? undefined : tlsFromEnvironment(environment)
  const found = {
    username: textSource('username', merged, environment),
    password: textSource('password', merged, environment),
    tls: tlsFromOption(values.tls, sources.get('tls') ?? 'options') ?? fromVariables ?? implied,
  } as SecretSources
  return finish(merged, found, { ...values, ...readSecrets(found) } as RedisOptions)
}
