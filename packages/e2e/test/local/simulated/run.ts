import { spawnSync } from 'node:child_process'
import { expect } from 'vitest'

const DIST = new URL('../../../dist/clusters/simulated/', import.meta.url)

/** Runs the body of a main program, in a process of its own because the simulation replaces globals. */
export const run = (body: string, env = {}) => {
  const source = `
    import { connect } from 'node:net'
    import { once } from 'node:events'
    import { setTimeout as sleep } from 'node:timers/promises'
    import { clientLibrary } from '${DIST}../../base/client-library.js'
    import { SimulatedProcess } from '${DIST}node/process.js'
    import { Simulator } from '${DIST}simulator.js'
    import { startSimulated } from '${DIST}start.js'
    const result = Simulator.open().then((simulator) => simulator.run({ seed: 1 }, async (harness) => { ${body} }))
    console.log(JSON.stringify(await result.catch((error) => ({ error: error.message }))))`
  const args = ['--input-type=module', '-e', source]
  const { stdout, stderr } = spawnSync(process.execPath, args, {
    env: { ...process.env, ...env },
    encoding: 'utf8',
    timeout: 240_000,
  })
  expect(stderr).toBe('')
  return JSON.parse(stdout)
}
