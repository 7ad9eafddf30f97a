import { execFile } from 'node:child_process'
import { globSync, readFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { promisify } from 'node:util'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { type LocalCluster, startLocal } from '../../../e2e/src/index.js'
import { ROOT } from '../../../e2e/test/local/installed.js'
import { blockWith } from '../../../e2e/test/local/typed.js'
import { rulesOf } from './credentials/acl-page.js'
import { placeOf } from './support.js'

/** Other tests run the programs of these pages. */
const RUN_ELSEWHERE = /(start|recipes|testing|harness|helm-values)\.md/
const PAGES = globSync(['packages/client/README.md', 'docs/*.md'], { cwd: ROOT }).filter(
  (page) => !RUN_ELSEWHERE.test(page),
)
/** A pod of a cluster that is not there; and what `npm run matrix` runs, with the packages for it. */
const NO_PROGRAM = /redis\.switchover|exporter-prometheus/

const snippets = PAGES.flatMap((page) => {
  const text = readFileSync(`${ROOT}/${page}`, 'utf8')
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
    /^import .*\bRedis\b/m.test(code) ? '' : "import { createPool, Redis } from '@switchmaster/client'",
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

it("the README's example runs unchanged in both of its environments", async () => {
  await using servers = await startLocal({ recommended: true, password: 'secret', sentinelPassword: 'secret' })
  for (const node of servers.nodes) await servers.command(node, 'ACL', 'SETUSER', 'program', ...rulesOf('program'))
  for (const sentinel of servers.sentinels)
    await servers.command(sentinel, 'ACL', 'SETUSER', 'listener', ...rulesOf('listener'), 'resetpass', '>other')
  await using laptop = await startLocal({ replicas: 0, sentinels: 1 })
  const commands = blockWith('README.md', 'node app.mjs')
    .replace('localhost:6379', `${laptop.master.host}:${laptop.master.port}`)
    .replace('host-1,host-2,host-3', servers.sentinelList)
    .replaceAll('node app.mjs', '"$0" --input-type=module -e "$1"')
  const args = ['-ec', commands, process.execPath, blockWith('README.md', 'new Redis')]
  const printed = await promisify(execFile)('/bin/sh', args, { cwd: `${ROOT}/packages/e2e`, env: {} })
  expect(printed).toEqual({ stdout: '1\n1\n', stderr: '' })
})

it("the harness' first example ends with a passed verdict", async () => {
  const page = readFileSync(`${ROOT}/docs/harness.md`, 'utf8')
  const [, example = ''] = /^```ts\n(.*?)^```/ms.exec(page) ?? []
  expect(await run(example, {})).toMatch(/^ {2}passed: true,$/m)
})
