/** A progress event of `apply` or `remove`. */
export type Progress =
  | { readonly type: 'namespace-created'; readonly name: string }
  /** A password was generated and stored in this Secret. */
  | { readonly type: 'password-made'; readonly name: string }
  /** The cluster already runs with a setting that would be refused for a new one. */
  | { readonly type: 'warning'; readonly message: string }
  | { readonly type: 'applied'; readonly kind: string; readonly name: string }
  /** A StatefulSet was deleted without its pods, to be recreated with larger volumes. */
  | { readonly type: 'released'; readonly kind: string; readonly name: string }
  /** The conditions that are not met yet. Emitted whenever they change. */
  | { readonly type: 'waiting'; readonly for: readonly string[] }
  | { readonly type: 'ready'; readonly master: string; readonly redis: number; readonly sentinels: number }
  | { readonly type: 'deleted'; readonly kind: string; readonly name: string }
  /** An object has a matching name but does not belong to the cluster, and was not deleted. */
  | { readonly type: 'left-alone'; readonly kind: string; readonly name: string; readonly reason: string }
  | { readonly type: 'kept'; readonly kind: string; readonly names: readonly string[] }
  | { readonly type: 'gone' }

/** Formats a progress event as one line of text. */
export const progressLine = (progress: Progress): string => {
  switch (progress.type) {
    case 'namespace-created':
      return `Namespace ${progress.name} created`
    case 'password-made':
      return `Secret ${progress.name} created with generated passwords; applications log in as program with its key program-password, and to the sentinels as listener with listener-password`
    case 'warning':
      return `warning: ${progress.message}`
    case 'applied':
      return `${progress.kind} ${progress.name} applied`
    case 'released':
      return `${progress.kind} ${progress.name} is being recreated with larger volumes; its pods keep running`
    case 'waiting':
      return `waiting: ${progress.for.join('; ')}`
    case 'ready':
      return `ready: master ${progress.master}, ${progress.redis} redis pods, ${progress.sentinels} sentinels agree`
    case 'deleted':
      return `${progress.kind} ${progress.name} deleted`
    case 'left-alone':
      return `${progress.kind} ${progress.name} not deleted: ${progress.reason}`
    case 'kept':
      return `${progress.kind} kept: ${progress.names.join(', ')}`
    case 'gone':
      return 'all pods are gone'
    default:
      return progress satisfies never
  }
}
