import { ManifestsError } from '../errors.js'
import type { ManifestObject } from '../render/objects.js'
import { type Connection, orMissing, request } from './connection.js'
import { secretOf, textsOf } from './password-change.js'
import { AND_NO_KEY, REFUSALS } from './refusals.js'

const ADMINISTRATORS = ['password', 'sentinel-password']
const APPLICATIONS = ['program-password', 'listener-password']

/** The keys that must not be empty, for each value of the setting `auth` that requires some. */
const REQUIRED: Readonly<Record<string, readonly string[]>> = {
  all: [...ADMINISTRATORS, ...APPLICATIONS],
  redis: ['password', ...APPLICATIONS],
}

const OTHER_WAYS: Readonly<Record<string, string>> = {
  password: ', or turn authentication off with --no-password (the option noPassword)',
  'sentinel-password': ', or change the setting auth to redis with a patch',
}

const authOf = (objects: readonly ManifestObject[]): string | undefined =>
  objects.flatMap((object) => (object.kind === 'ConfigMap' ? (object.data?.auth ?? []) : []))[0]

/**
 * Refuses a Secret that is already in the namespace if a password is empty, because a restarted pod would wait for it, or if
 * applications would get an administrator's password. Returns a warning if it lacks the applications' users.
 */
export const checkLivePasswords = async (
  connection: Connection,
  namespace: string,
  objects: readonly ManifestObject[],
  signal: AbortSignal,
): Promise<string[]> => {
  const required = REQUIRED[authOf(objects) ?? 'none']
  const [name] = objects.flatMap((object) => (object.kind === 'StatefulSet' ? (secretOf(object) ?? []) : []))
  const isRendered = objects.some(({ kind, metadata }) => kind === 'Secret' && metadata.name === name)
  if (required === undefined || name === undefined || isRendered) return []
  const read = () => connection.core.readNamespacedSecret({ namespace, name })
  const texts = textsOf((await orMissing(request(connection, `a read of Secret ${name}`, read, signal))) ?? {})
  // The pods read only the first line.
  const passwordIn = (key: string): string | undefined => texts[key]?.split('\n')[0]?.trim()

  const empty = required.find((key) => passwordIn(key) === '')
  if (empty !== undefined)
    throw new ManifestsError(
      'SECRET_MISSING',
      REFUSALS.passwordIsEmpty(name, namespace, empty, OTHER_WAYS[empty] ?? ''),
    )
  const shared = APPLICATIONS.find((key) => key in texts && ADMINISTRATORS.map(passwordIn).includes(passwordIn(key)))
  if (shared !== undefined) throw new ManifestsError('OPTIONS_INVALID', REFUSALS.passwordIsAdministrators(name, shared))
  const missing = APPLICATIONS.filter((key) => !(key in texts))
  return missing.length === 0 ? [] : [REFUSALS.secretLacksUsers(name, missing.join(AND_NO_KEY))]
}
