import { parseArgs } from 'node:util'
import { COMMON_FLAGS, type CommonOptions, readCommonOptions } from '../common-options.js'
import { KIND_SETS, KINDS, type Kind } from './metrics.js'

export const USAGE: string = `Usage: npm run bench:kind [-- OPTIONS]

Measures the Redis cluster of the manifests on kind while the client writes. KIND_CLUSTER, KIND_NODE_IMAGE and
KEEP_CLUSTER select the kind cluster, as in npm run test:kind.

  --runs N     runs per scenario (default: 10)
  --only NAME  run only this scenario; repeatable: ${KINDS.join(', ')}
               or one of the sets of scenarios in docs/benchmarks.md: ${Object.keys(KIND_SETS).join(', ')}
  --json FILE  also write every measured value to this file
`

/** Reads the command line; `undefined` where help is asked for. Invalid input throws a message for the user. */
export const readOptions = (args: readonly string[]): CommonOptions<Kind> | undefined => {
  const { values } = parseArgs({ args: [...args], options: COMMON_FLAGS })
  return values.help ? undefined : readCommonOptions(values, KINDS, KIND_SETS)
}
