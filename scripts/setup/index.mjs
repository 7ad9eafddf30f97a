import { SetupError } from './shell.mjs'

/**
 * Does the steps of the set-up that a command needs, each of them only where there is something to do.
 *
 * @returns the environment to start the command with
 */
export function setUp(...steps) {
  try {
    return steps.reduce((env, step) => step(env), { ...process.env })
  } catch (error) {
    if (!(error instanceof SetupError)) throw error
    console.error(error.message)
    process.exit(1)
  }
}

export { setUpBuild as build, setUpPublished as published } from './build.mjs'
export { setUpCheckers as checkers } from './checkers.mjs'
export { setUpCompiler as compiler } from './compiler.mjs'
export { setUpHelm as helm } from './helm.mjs'
export { setUpKind as kind, setUpKindOrFail as kindOrFail } from './kind.mjs'
export { setUpOpenssl as openssl } from './openssl.mjs'
export { setUpRedis as redis } from './redis.mjs'
export { setUpToolchain as toolchain } from './toolchain.mjs'
export { setUpNeighbours as neighbours, setUpSite as site, setUpWorkspace as workspace } from './workspace.mjs'
