import type { V1StatefulSet } from '@kubernetes/client-node'
import { ManifestsError } from '../errors.js'
import type { ManifestObject } from '../render/objects.js'
import { type Connection, orMissing, request } from './connection.js'
import { liveSet } from './live-set.js'
import { REFUSALS } from './refusals.js'

type Data = Readonly<Record<string, string>>

/** What a Secret holds, as text. Of `stringData` and `data` the former wins, as in Kubernetes. */
export const textsOf = ({
  data = {},
  stringData = {},
}: {
  readonly data?: Data
  readonly stringData?: Data
}): Data => ({
  ...Object.fromEntries(
    Object.entries(data).map(([key, value]) => [key, Buffer.from(value, 'base64').toString('utf8')]),
  ),
  ...stringData,
})

/** Whether a password would be in the Secret where there is none, or none where there is one. */
export const passwordComesOrGoes = (before: Data, after: Data): boolean =>
  ['password', 'sentinel-password'].some((key) => !before[key]?.trim() !== !after[key]?.trim())

/** The Secret from which the pods of a set have their passwords. */
export const secretOf = ({ spec }: Pick<V1StatefulSet, 'spec'>): string | undefined =>
  spec?.template.spec?.volumes?.find(({ name }) => name === 'auth')?.secret?.secretName

/**
 * Refuses to go from no password to one, or back, while pods run. Another one in its place they take in as they run; here the first
 * pods that restarted would be let in by nobody.
 */
export const checkPasswordStays = async (
  connection: Connection,
  namespace: string,
  objects: readonly ManifestObject[],
  signal: AbortSignal,
): Promise<void> => {
  const stored = async (name: string): Promise<Data | undefined> => {
    const read = () => connection.core.readNamespacedSecret({ namespace, name })
    const secret = await orMissing(request(connection, `a read of Secret ${name}`, read, signal))
    return secret && textsOf(secret)
  }
  const applied = (name: string): Data | undefined => {
    const secret = objects.find((object) => object.kind === 'Secret' && object.metadata.name === name)
    return secret?.kind === 'Secret' ? textsOf(secret) : undefined
  }
  for (const object of objects) {
    const after = object.kind === 'StatefulSet' ? secretOf(object) : undefined
    if (after === undefined) continue
    const live = await liveSet(connection, namespace, object.metadata.name, signal)
    const before = live?.status?.replicas ? secretOf(live) : undefined
    if (before === undefined) continue
    const [had, has] = [await stored(before), applied(after) ?? (await stored(after))]
    if (!had || !has || !passwordComesOrGoes(had, has)) continue
    throw new ManifestsError(
      'OPTIONS_INVALID',
      REFUSALS.passwordComesOrGoes(
        namespace,
        after,
        'set REDIS_PASSWORD and REDIS_SENTINEL_PASSWORD to the current passwords',
      ),
    )
  }
}
