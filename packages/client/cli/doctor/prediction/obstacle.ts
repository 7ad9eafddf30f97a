/** What would stop the writes. With the cause `unknown`, it is something that `doctor` could not rule out. */
export interface Obstacle {
  readonly cause:
    | 'election'
    | 'leader'
    | 'no-candidate'
    | 'promotion'
    | 'min-replicas'
    | 'durable'
    | 'new-master'
    | 'refusing'
    | 'unknown'
  readonly reason: string
  /** With `unknown`, whether nothing suggests a fault, and the user only lacks the permission to look. */
  readonly isHidden?: boolean
  /** With `min-replicas`, how many replicas would be left. */
  readonly followers?: number
}
