import { execFile } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { promisify } from 'node:util'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { type LocalCluster, startLocal } from '../../../e2e/src/index.js'
import { placeOf } from './support.js'

const PAGES = [
  'README.md',
  '../../README.md',
  '../../docs/index.md',
  '../../docs/guarantees.md',
  '../../docs/failover.md',
  ...[
    'migration',
    'errors',
    'observability',
    'pool',
    'retries',
    'durable-writes',
    'caching',
    'switchover',
    'replica-reads',
    'configuration',
  ].map((name) => `docs/${name}.md`),
]
/** A pod of a cluster that is not there; and what `npm run matrix` runs, with the packages for it. */
const NO_PROGRAM = /redis\.switchover|exporter-prometheus/

const snippets = PAGES.flatMap((page) => {
  const text = readFileSync(new URL(`../../${page}`, import.meta.url), 'utf8')
  const blocks = [...text.matchAll(/^```(?:ts|js)\n(.*?)^```/gms)].map(([, code = '']) => code)
  return blocks.filter((code) => !NO_PROGRAM.test(code)).map((code) => ({ page, code }))
})

let cluster: LocalCluster
beforeAll(async () => {
  cluster = await startLocal({ replicas: 1, sentinels: 1 })
  await cluster.waitHealthy()
})
afterAll(() => cluster?.close())

/** What a page leaves out because it stands further up. */
const completed = (code: string): string => {
  const before = [
    code.includes('import { Redis }') ? '' : "import { createPool, Redis } from '@switchmaster/client'",
    code.includes('const redis =') ? '' : 'const redis = new Redis()',
    'const signal = AbortSignal.timeout(5000)',
  ]
  const sentinels = JSON.stringify(cluster.sentinels.map(placeOf))
  return [...before, code.replace(/sentinels: \[\{[^\]]*\]/, `sentinels: ${sentinels}`), 'process.exit()'].join('\n')
}

const run = async (code: string, env: Readonly<Record<string, string | undefined>>): Promise<string> => {
  const cwd = fileURLToPath(new URL('../../../e2e', import.meta.url))
  const args = ['--input-type=module-typescript', '-e', code]
  return (await promisify(execFile)(process.execPath, args, { cwd, env: { ...process.env, ...env } })).stdout
}

it.each(snippets)('$page: $code', async ({ code }) => {
  await run(completed(code), cluster.env)
})

it("the harness' first example ends with a passed verdict", async () => {
  const page = readFileSync(new URL('../../../e2e/docs/checks.md', import.meta.url), 'utf8')
  const [, example = ''] = /^```ts\n(.*?)^```/ms.exec(page) ?? []
  expect(await run(example, {})).toMatch(/^ {2}passed: true,$/m)
})
