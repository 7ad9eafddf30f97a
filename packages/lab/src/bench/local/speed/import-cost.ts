import { execFile } from 'node:child_process'
import { fileURLToPath } from 'node:url'
import { promisify } from 'node:util'
import type { ClientAdapter } from '@switchmaster/e2e'
import type { Sample } from '../../benchmark.js'
import { medianOf } from '../../statistics.js'
import { interleave, ratioOf } from '../measuring/interleave.js'
import { type ResultTable, showRatio } from '../measuring/result-table.js'
import { OURS, PACKAGES, PLAIN } from '../setup/clients.js'

/** What is imported of the other packages, and the modules without which it could do nothing. */
export const ENTRIES = [
  { name: 'render', from: '@switchmaster/manifests', needs: ['./dist/render/render.js'] },
  { name: 'startLocal', from: '@switchmaster/e2e', needs: ['@switchmaster/client', 'ioredis'] },
] as const

/** From where all of them are found. */
const HERE = fileURLToPath(new URL('../../../..', import.meta.url))

/** Ours as it is published: here it is three hundred modules, there few. */
const PUBLISHED = '../client/lib/import.mjs'

const MAX_RATIO = 1.5
/** The other packages have no published figure, so they are measured less often. */
const ROUNDS_PER_ENTRY = 4

interface Cost {
  readonly elapsedMs: number
  readonly cpuMs: number
}

/** Imports the modules in a new process. */
const costOf = async (modules: readonly string[], cwd: string): Promise<Cost> => {
  const program = `
    const [started, before] = [performance.now(), process.cpuUsage()]
    for (const module of ${JSON.stringify(modules)}) await import(module)
    const { user, system } = process.cpuUsage(before)
    const elapsedMs = performance.now() - started
    console.log(JSON.stringify({ elapsedMs, cpuMs: (user + system) / 1000 }))`
  const { stdout } = await promisify(execFile)(process.execPath, ['--input-type=module', '-e', program], { cwd })
  return JSON.parse(stdout)
}

const measureEntry = async ({ name, from, needs }: (typeof ENTRIES)[number]): Promise<readonly Sample[]> => {
  // Its dependencies are found from its own folder only.
  const home = fileURLToPath(new URL('.', import.meta.resolve(`${from}/package.json`)))
  const [whole, needed] = [(await costOf([from], home)).cpuMs, (await costOf(needs, home)).cpuMs]
  return [
    { metric: `import-${name}`, client: OURS, value: whole },
    { metric: `import-${name}`, client: needs.join(' + '), value: needed },
    { metric: `import-${name}-ratio`, client: OURS, value: whole / needed },
  ]
}

const importTable = (ours: readonly Cost[], ioredis: readonly Cost[]): ResultTable => {
  const fields = [
    ['Elapsed time', 'elapsedMs'],
    ['CPU time', 'cpuMs'],
  ] as const
  return {
    title: `import: the packed client, ${ours.length} rounds`,
    headings: ['Import', 'Switchmaster (ms)', 'ioredis (ms)', 'Against ioredis'],
    rows: fields.map(([title, field]) => [
      title,
      ...[ours, ioredis].map((costs) => medianOf(costs.map((cost) => cost[field])).toFixed(0)),
      showRatio(ratioOf(ours, ioredis, field)),
    ]),
    targets: fields.map(([title, field]) => ({
      title: `${title} of the import relative to ioredis`,
      ratio: ratioOf(ours, ioredis, field),
      atMost: MAX_RATIO,
    })),
  }
}

/** What a program pays for the import of each client; with ours, for that of our other packages too. */
export const measureImports = async (
  clients: readonly ClientAdapter[],
  rounds: number,
): Promise<{ readonly samples: readonly Sample[]; readonly table?: ResultTable }> => {
  const modules = clients.map(({ name }) => [name, name === OURS ? PUBLISHED : (PACKAGES[name] ?? name)] as const)
  const costs = await interleave(Object.fromEntries(modules), rounds, (module: string) => costOf([module], HERE))
  const samples = Object.entries(costs).flatMap(([client, own]) =>
    own.map(({ cpuMs }): Sample => ({ metric: 'import', client, value: cpuMs })),
  )
  const { [OURS]: ours, [PLAIN]: ioredis } = costs
  for (let round = 0; ours && round < rounds; round += ROUNDS_PER_ENTRY)
    for (const entry of ENTRIES) samples.push(...(await measureEntry(entry)))
  return { samples, ...(ours && ioredis && { table: importTable(ours, ioredis) }) }
}
