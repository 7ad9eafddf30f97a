import { install } from './package-manager.mjs'
import { findOnPath } from './shell.mjs'

/** Installs a C compiler where there is none, because the field test and the simulation compile libraries. */
export function setUpCompiler(env) {
  if (!findOnPath('cc', env.PATH)) install('cc', env)
  return env
}
