import { execFile } from 'node:child_process'
import { writeFile } from 'node:fs/promises'
import { promisify } from 'node:util'
import { HarnessError, messageOf } from '../../base/errors.js'

const run = promisify(execFile)

const LOADED = 'switchmaster library loaded'

const PROBE = `
#include <stdio.h>
#include <stdlib.h>

__attribute__((constructor)) static void announce(void) {
  if (getenv("E2E_PRELOAD_PROBE")) fputs("${LOADED}\\n", stderr);
}
`

/** A C library that replaces functions of the system in a child process, through `LD_PRELOAD`. */
export interface Preload {
  /** What needs the library, for error messages. */
  readonly purpose: string
  readonly source: string
}

/** Compiles the library to `path`. Rejects unless each of the programs loads it. */
export const buildPreload = async (
  { purpose, source }: Preload,
  path: string,
  programs: readonly string[],
): Promise<void> => {
  await writeFile(`${path}.c`, source + PROBE)
  await run('cc', ['-O1', '-U_FORTIFY_SOURCE', '-shared', '-fPIC', '-o', path, `${path}.c`, '-ldl']).catch((error) => {
    const what = `The harness needs a C compiler as cc on the PATH for ${purpose}. Install gcc. (${messageOf(error)})`
    throw new HarnessError('NETWORK_UNAVAILABLE', what, error)
  })
  const env = { ...process.env, LD_PRELOAD: path, E2E_PRELOAD_PROBE: '1' }
  for (const program of programs) {
    const { stderr } = await run(program, ['--version'], { env })
    if (stderr.includes(LOADED)) continue
    const what = `${program} ignores LD_PRELOAD, which the harness needs for ${purpose}. Use a dynamically linked build on Linux.`
    throw new HarnessError('NETWORK_UNAVAILABLE', what)
  }
}

/** Merges environments. A later variable replaces an earlier one, except that the preloaded libraries add up. */
export const mergeEnv = (...envs: readonly (NodeJS.ProcessEnv | undefined)[]): NodeJS.ProcessEnv => {
  const libraries = envs.flatMap((env) => env?.LD_PRELOAD || [])
  return Object.assign({}, ...envs, libraries.length > 0 && { LD_PRELOAD: libraries.join(':') })
}
