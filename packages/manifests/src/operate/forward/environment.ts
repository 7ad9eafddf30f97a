import { APPLICATION_USERS, type Server, type Whereabouts } from './whereabouts.js'

/** A server and where it is reached from outside. */
export interface Reachable extends Server {
  /** `127.0.0.1:41234` */
  readonly at: string
}

const announced = ({ host, port }: Server): string => `${host.includes(':') ? `[${host}]` : host}:${port}`

/** The variables with which `new Redis()` finds the cluster from outside, and its way through every failover. */
export const environmentOf = (servers: readonly Reachable[], masterName: string): Record<string, string> => ({
  REDIS_SENTINELS: servers
    .filter(({ pod }) => /sentinel-\d+$/.test(pod))
    .map(({ at }) => at)
    .join(),
  REDIS_NAT_MAP: servers.map((server) => `${announced(server)}=${server.at}`).join(),
  ...(masterName === 'mymaster' ? {} : { REDIS_SENTINEL_MASTER_NAME: masterName }),
})

/** Whose credentials a program gets. */
export type Role = 'application' | 'administrator'

/** The variables with the users' names, and the secrets by the variable that names their file. */
export interface Login {
  readonly names: Readonly<Record<string, string>>
  readonly secrets: Readonly<Record<string, string>>
}

/** An application gets an administrator's password only for servers that lack its own user. */
export const loginFor = (role: Role, { secrets, users }: Whereabouts): Login => {
  const own = APPLICATION_USERS.filter(({ name }) => role === 'application' && name in users)
  return {
    names: Object.fromEntries(own.map(({ name, username }) => [username, name])),
    secrets: {
      ...secrets,
      ...Object.fromEntries(own.map(({ name, passwordFile }) => [passwordFile, users[name] ?? ''])),
    },
  }
}

/** As lines that a shell takes. */
export const exported = (environment: Readonly<Record<string, string>>): string[] =>
  Object.entries(environment).map(([name, value]) => `export ${name}='${value.replaceAll("'", `'\\''`)}'`)

/** That of a program: a variable does not go with the one that names a file in its place, nor a user with another's password. */
export const mixed = (
  own: Readonly<Record<string, string | undefined>>,
  environment: Readonly<Record<string, string>>,
): Record<string, string | undefined> => {
  const replaced = Object.keys(environment)
    .map((name) => name.replace(/_FILE$/, ''))
    .flatMap((name) => [name, name.replace(/_PASSWORD$/, '_USERNAME')])
    .flatMap((name) => [name, `${name}_FILE`])
  const kept = Object.entries(own).filter(([name]) => !replaced.includes(name))
  return { ...Object.fromEntries(kept), ...environment }
}
