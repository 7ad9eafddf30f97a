import { execFile } from 'node:child_process'
import { fileURLToPath } from 'node:url'
import { promisify } from 'node:util'
import type { ClientAdapter } from '@switchmaster/e2e'
import type { Sample } from '../benchmark.js'
import { OURS, PACKAGES } from './clients.js'
import { ENTRIES } from './metrics.js'

/** From where all of them are found. */
const HERE = fileURLToPath(new URL('../../..', import.meta.url))

/** Ours as it is published: here it is three hundred modules, there few. */
const PUBLISHED = '../client/lib/import.mjs'

/** Milliseconds of processor time, in a process of its own. */
const costOf = async (modules: readonly string[], cwd: string): Promise<number> => {
  const program = `
    const before = process.cpuUsage()
    for (const module of ${JSON.stringify(modules)}) await import(module)
    const { user, system } = process.cpuUsage(before)
    console.log((user + system) / 1000)`
  const { stdout } = await promisify(execFile)(process.execPath, ['--input-type=module', '-e', program], { cwd })
  return Number(stdout)
}

const measureEntry = async ({ name, from, needs }: (typeof ENTRIES)[number]): Promise<readonly Sample[]> => {
  // Its dependencies are found from its own folder only.
  const home = fileURLToPath(new URL('.', import.meta.resolve(`${from}/package.json`)))
  const [whole, needed] = [await costOf([from], home), await costOf(needs, home)]
  return [
    { metric: `import-${name}`, client: OURS, value: whole },
    { metric: `import-${name}`, client: needs.join(' + '), value: needed },
    { metric: `import-${name}-ratio`, client: OURS, value: whole / needed },
  ]
}

/** What a program pays for the import of each client; with ours, for that of our other packages too. */
export const measureImports = async (clients: readonly ClientAdapter[]): Promise<readonly Sample[]> => {
  const samples: Sample[] = []
  for (const { name: client } of clients) {
    const module = client === OURS ? PUBLISHED : (PACKAGES[client] ?? client)
    samples.push({ metric: 'import', client, value: await costOf([module], HERE) })
    if (client === OURS) for (const entry of ENTRIES) samples.push(...(await measureEntry(entry)))
  }
  return samples
}
