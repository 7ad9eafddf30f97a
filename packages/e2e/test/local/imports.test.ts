import { execFile } from 'node:child_process'
import { promisify } from 'node:util'
import { expect, it } from 'vitest'

/** The modules that a process of its own loads for one import. */
const loadedFor = async (name: string, from: string): Promise<string> => {
  const program = `
    import { registerHooks } from 'node:module'
    registerHooks({ load: (url, context, next) => (console.log(url), next(url, context)) })
    const { ${name} } = await import('${from}')
    if (typeof ${name} !== 'function') throw new Error('no ${name}')`
  const args = ['--input-type=module', '-e', program]
  return (await promisify(execFile)(process.execPath, args, { cwd: import.meta.dirname })).stdout
}

// It costs a second of processor time.
it.each([
  ['render', '@switchmaster/manifests', '/node_modules/yaml/'],
  ['startLocal', '@switchmaster/e2e', '/node_modules/ioredis/'],
])('importing %s leaves @kubernetes/client-node unloaded', async (name, from, needed) => {
  const loaded = await loadedFor(name, from)
  expect(loaded).toContain(needed)
  expect(loaded.split('\n').find((url) => url.includes('/@kubernetes/client-node/'))).toBeUndefined()
})

const run = async (program: string): Promise<string> =>
  (await promisify(execFile)(process.execPath, ['--input-type=module', '-e', program], { cwd: import.meta.dirname }))
    .stdout

it('without the optional peers the entry points load, and startKind() names what is missing', async () => {
  const printed = await run(`
    import { registerHooks } from 'node:module'
    const isPeer = (name) => ['@kubernetes/client-node', '@switchmaster/manifests'].includes(name)
    registerHooks({ resolve: (name, context, next) => next(isPeer(name) ? 'not-installed' : name, context) })
    await import('@switchmaster/e2e')
    const { startKind } = await import('@switchmaster/e2e/kind')
    await startKind({}).catch((error) => console.log(error.code, JSON.stringify(error.message)))`)
  expect(printed).toMatch(/^KIND_UNAVAILABLE .*@kubernetes\/client-node and @switchmaster\/manifests.*npm install/)
})
