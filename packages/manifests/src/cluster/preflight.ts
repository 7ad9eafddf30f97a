import { ManifestsError, refuse } from '../errors.js'
import type { RenderOptions } from '../options/options.js'
import { NAME } from '../options/own-labels.js'
import type { ManifestObject } from '../render/objects.js'
import { type Connection, orMissing, request } from './connection.js'
import { checkDataStaysReadable } from './data-format.js'
import { conflictingSelector } from './managed.js'
import { type NeededSecret, neededSecrets } from './needed-secrets.js'
import { checkPasswordStays } from './password-change.js'
import { AND_NO_KEY, REFUSALS } from './refusals.js'
import { findTargets } from './targets.js'

const checkSecret = async (
  connection: Connection,
  namespace: string,
  { name, keys }: NeededSecret,
  signal: AbortSignal,
) => {
  const read = () => connection.core.readNamespacedSecret({ namespace, name })
  const secret = await orMissing(request(connection, `a read of Secret ${name}`, read, signal))
  if (!secret)
    throw new ManifestsError(
      'SECRET_MISSING',
      `There is no Secret ${name} in the namespace ${namespace}: create it first.`,
    )
  const missing = keys.filter((key) => secret.data?.[key] === undefined)
  if (missing.length > 0)
    throw new ManifestsError('SECRET_MISSING', REFUSALS.secretLacksKeys(name, namespace, missing.join(AND_NO_KEY)))
}

/** Looks whether the namespace is there. */
export const hasNamespace = async (connection: Connection, name: string, signal: AbortSignal): Promise<boolean> => {
  const read = () => connection.core.readNamespace({ name })
  const namespace = await orMissing(request(connection, `a read of Namespace ${name}`, read, signal))
  if (namespace?.status?.phase === 'Terminating')
    throw new ManifestsError('NAMESPACE_MISSING', `The namespace ${name} is being deleted: wait until it is gone.`)
  return namespace !== undefined
}

/** Refuses what could not work in a namespace that is not there yet: there is nothing in it. */
export const checkWithoutNamespace = (namespace: string, objects: readonly ManifestObject[]): void => {
  const [secret] = neededSecrets(objects)
  if (secret)
    throw new ManifestsError(
      'SECRET_MISSING',
      `The pods need the Secret ${secret.name}, but there is no namespace ${namespace} yet: create both first.`,
    )
}

/**
 * Refuses names that another application has: other charts for Redis call their Services as this one does, and a Service that
 * is applied over takes the names of their pods away. What has no label here cannot be told from somebody else's.
 */
const checkNamesAreFree = async (
  connection: Connection,
  namespace: string,
  { name }: RenderOptions,
  objects: readonly ManifestObject[],
  signal: AbortSignal,
): Promise<void> => {
  const labelled = objects.filter(({ metadata }) => metadata.labels?.[NAME] !== undefined)
  const { foreign } = await findTargets(connection, namespace, name, labelled, signal)
  if (foreign.length === 0) return
  const taken = foreign.map(({ kind, name, reason }) => `${kind} ${name} (${reason})`).join(', ')
  throw refuse(
    `In the namespace ${namespace}, another application uses these names: ${taken}. Give this cluster a name, which prefixes its objects, or use another namespace.`,
  )
}

/** Refuses what could not work in this namespace, before anything is applied. */
export const checkSurroundings = async (
  connection: Connection,
  namespace: string,
  options: RenderOptions,
  objects: readonly ManifestObject[],
  signal: AbortSignal,
): Promise<void> => {
  for (const secret of neededSecrets(objects)) await checkSecret(connection, namespace, secret, signal)
  await checkPasswordStays(connection, namespace, objects, signal)
  await checkDataStaysReadable(connection, namespace, objects, signal)
  const list = () =>
    connection.apps.listNamespacedStatefulSet({ namespace, labelSelector: conflictingSelector(options.name) })
  const { items } = await request(connection, `the list of StatefulSets in ${namespace}`, list, signal)
  const [other] = items
  if (other)
    throw new ManifestsError(
      'OPTIONS_INVALID',
      options.name === undefined
        ? `The namespace ${namespace} already has a cluster (StatefulSet ${other.metadata?.name}): a second one needs a name.`
        : `The namespace ${namespace} has a cluster without a name (StatefulSet ${other.metadata?.name}), whose Services would select these pods too: use another namespace.`,
    )
  await checkNamesAreFree(connection, namespace, options, objects, signal)
}
