import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { parseEnv } from 'node:util'
import { expect, it } from 'vitest'
import { going } from './going.js'
import { install, installed, pack } from './installed.js'
import { blockWith, typed } from './typed.js'

const PAGE = new URL('../../../../docs/start.md', import.meta.url)

/** What the page has the reader install. npm takes its time: by day links do. */
const begun = async (): Promise<string> => {
  if (process.env.ROUNDS !== 'all') return installed()
  const folder = await mkdtemp(join(tmpdir(), 'visitors-'))
  pack()
  const lines = ['npm init', 'npm install'].map((part) => blockWith('docs/start.md', part)).join('')
  install(lines.replace('mkdir visitors && cd visitors', ''), folder)
  return folder
}

/** A folder with the programs that the page has the reader save. */
const followed = async (): Promise<string> => {
  const folder = await begun()
  const programs = (await readFile(PAGE, 'utf8')).matchAll(/^Save this as `(.*?)`:\n\n```js\n(.*?)^```/gms)
  for (const [, name = '', code = ''] of programs) await writeFile(join(folder, name), code)
  return folder
}

it('who follows the page to start with sees a service survive its master', async () => {
  const cwd = await followed()
  const cluster = going(['cluster.mjs'], { cwd })
  try {
    await cluster.prints('Press Enter')
    const env = parseEnv(
      typed(blockWith('docs/start.md', 'node service.mjs').replace('node service.mjs', ''), { cwd, env: {} }).stdout,
    )
    const service = going(['service.mjs'], { cwd, env: { ...env, PORT: '0' } })
    await service.prints('http://localhost:')
    await service.prints('\n')
    const [, port = ''] = /http\S+:(\d+)/.exec(service.printed()) ?? []
    const visits = blockWith('docs/start.md', 'curl').replace('while sleep 0.2', 'for _ in 1').replace('8080', port)
    const visit = (): string => typed(visits, { cwd, env: {} }).stdout
    expect(visit()).toMatch(/^visitor 1 {2}[\d.]+ s\n$/)
    cluster.types('\n')
    await cluster.prints('killed the master')
    expect(visit()).toMatch(/^visitor 2 {2}/)
    await service.prints('new master: ')
    await service.end()
    if (process.env.ROUNDS !== 'all') return
    // The page tells the reader how long the old master takes to rejoin.
    const doctor = (): string => typed('switchmaster doctor', { cwd, env }).stdout
    await expect.poll(doctor, { timeout: 20_000, interval: 1000 }).toContain('No problems found')
  } finally {
    await cluster.end()
    await rm(cwd, { recursive: true })
  }
})

it('its last step finds no problem, and replaces the master on purpose', async () => {
  const cwd = await followed()
  const cluster = going(['cluster.mjs'], { cwd })
  try {
    await cluster.prints('Press Enter')
    const { status, stdout } = typed(blockWith('docs/start.md', 'switchmaster switchover'), { cwd, env: {} })
    expect(status).toBe(0)
    expect(stdout).toContain('No problems found')
    expect(stdout).toMatch(/^master +127\.0\.0\.1:\d+ +up .* is master after /ms)
  } finally {
    await cluster.end()
    await rm(cwd, { recursive: true })
  }
})
