type Refusal = 'secretLacksKeys' | 'dataUnreadable' | 'passwordComesOrGoes' | 'storageClassChanges'

/**
 * What the loader and the Helm chart refuse alike, when they have looked at what runs. The chart is generated with templates in
 * the place of the words.
 */
export const REFUSALS: Readonly<Record<Refusal, (...words: string[]) => string>> = {
  secretLacksKeys: (secret: string, namespace: string, keys: string): string =>
    `The Secret ${secret} in the namespace ${namespace} has no key ${keys}: add it first.`,

  dataUnreadable: (set: string, before: string, after: string): string =>
    `StatefulSet ${set} runs ${before}, whose data ${after} cannot read: its pods would stay empty. Stay with that version ` +
    'or a later one, or start a second cluster and copy the keys.',

  passwordComesOrGoes: (namespace: string, secret: string, way: string): string =>
    `In the cluster in ${namespace} there would be a password where there is none, or none where there is one (Secret ${secret}): ` +
    `its pods can take in another one while they run, and not that. Hibernate it first (docs/operations.md), or ${way}.`,

  storageClassChanges: (set: string, before: string, after: string): string =>
    `The volumes of StatefulSet ${set} are of ${before}, and Kubernetes cannot change that to ${after}. Leave it as it is, or ` +
    'start a second cluster and move over (docs/migration.md).',
}

/** How several keys stand in `secretLacksKeys`. */
export const AND_NO_KEY = ' and no key '

/** How a StorageClass is called; none is that of the Kubernetes cluster. */
export const storageClassCalled = (name: string | undefined): string =>
  name === undefined ? 'the default StorageClass' : `StorageClass ${name || '""'}`
