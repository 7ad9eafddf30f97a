import { rmSync } from 'node:fs'
import { join } from 'node:path'
import { findOnPath, isExecutable, runQuietly, say } from './shell.mjs'

/** Installs a package of conda-forge into `prefix` if needed. Returns the program's path, or undefined without micromamba. */
export function fromCondaForge(prefix, spec, program, env) {
  const bin = join(prefix, 'bin', program)
  if (isExecutable(bin)) return bin
  const micromamba = findOnPath('micromamba', env.PATH)
  if (!micromamba) return undefined
  say(`installing ${spec} from conda-forge into .toolchain/`)
  rmSync(prefix, { recursive: true, force: true })
  const channel = ['--override-channels', '--channel', 'conda-forge']
  runQuietly(micromamba, ['create', '--yes', '--quiet', '--prefix', prefix, ...channel, spec], { env })
  return bin
}
