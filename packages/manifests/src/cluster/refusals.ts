type Refusal =
  | 'secretLacksKeys'
  | 'secretLacksUsers'
  | 'passwordIsEmpty'
  | 'passwordIsAdministrators'
  | 'dataUnreadable'
  | 'passwordComesOrGoes'
  | 'storageClassChanges'
  | 'podsShareNode'

/**
 * What the loader and the Helm chart refuse or warn of alike, when they have looked at what runs. The chart is generated with templates in
 * the place of the words.
 */
export const REFUSALS: Readonly<Record<Refusal, (...words: string[]) => string>> = {
  secretLacksKeys: (secret: string, namespace: string, keys: string): string =>
    `The Secret ${secret} in the namespace ${namespace} has no key ${keys}: add it first.`,

  secretLacksUsers: (secret: string, keys: string): string =>
    `The Secret ${secret} has no key ${keys}, so applications still need an administrator's password. ` +
    'Add a random password there, and the running pods create its user without a restart.',

  passwordIsEmpty: (secret: string, namespace: string, key: string, otherWay: string): string =>
    `The key ${key} of the Secret ${secret} in the namespace ${namespace} is empty: give it a password${otherWay}.`,

  passwordIsAdministrators: (secret: string, key: string): string =>
    `The key ${key} of the Secret ${secret} has an administrator's password, which would give that user full access: choose another one.`,

  dataUnreadable: (set: string, before: string, after: string): string =>
    `StatefulSet ${set} runs ${before}, whose data ${after} cannot read, so the new pods would stay empty. Use that version ` +
    'or a later one, or start a second cluster and copy the keys.',

  passwordComesOrGoes: (namespace: string, secret: string, way: string): string =>
    `This change would turn authentication on or off for the cluster in ${namespace} (Secret ${secret}). ` +
    `Running pods can only switch from one password to another. Hibernate it first (docs/maintenance.md), or ${way}.`,

  storageClassChanges: (set: string, before: string, after: string): string =>
    `The volumes of StatefulSet ${set} use ${before}, and Kubernetes cannot change that to ${after}. Keep the class, or ` +
    'start a second cluster and migrate to it (docs/existing-cluster.md).',

  podsShareNode: (pods: string): string =>
    `The pods ${pods} share a node. They may stay there, because their volumes may be unable to move. If you have another node, ` +
    'separate them (docs/runbook.md#pods-share-a-node).',
}

/** How several keys stand in `secretLacksKeys`. */
export const AND_NO_KEY = ' and no key '

/** How a StorageClass is called; none is that of the Kubernetes cluster. */
export const storageClassCalled = (name: string | undefined): string =>
  name === undefined ? 'the default StorageClass' : `StorageClass ${name || '""'}`
