import { SwitchmasterError } from '../base/errors.js'
import { reasonOf } from '../base/excerpt.js'

/** Nobody was fit to answer a read that must not go to the master. */
export const noReplica = (masterName: string, problem: unknown): SwitchmasterError =>
  new SwitchmasterError(
    'NO_REPLICA_AVAILABLE',
    `no replica of '${masterName}' is available for ` +
      `reads${problem ? ` (last error: ${reasonOf(problem)})` : ''}: use 'replicaPreferred' instead of ` +
      "'replica' to fall back to the master",
    { cause: problem },
  )
