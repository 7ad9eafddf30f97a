import { rm, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { afterEach, beforeEach, expect, it } from 'vitest'
import { installed } from './installed.js'
import { blockWith, typed } from './typed.js'

/** The service that the reader would test. */
const SHOP = `import { Redis } from '@switchmaster/client'

export const startShop = async ({ env }) => {
  Object.assign(process.env, env)
  const redis = new Redis()
  redis.on('error', () => {})
  const order = async (goods) => ((await redis.set(goods, 1)) === 'OK' ? 'taken' : 'refused')
  return { order, close: () => redis.close() }
}
`

let folder: string
beforeEach(async () => {
  folder = await installed()
  await writeFile(join(folder, 'package.json'), '{ "type": "module" }')
  await writeFile(join(folder, 'shop.js'), SHOP)
})
afterEach(() => rm(folder, { recursive: true }))

it.each([
  ["from 'node:test'", 'node --test shop.test.js'],
  ["from '@switchmaster/e2e/vitest'", 'npx vitest run'],
])('the example %s passes by %s', async (part, command) => {
  await writeFile(join(folder, 'shop.test.js'), blockWith('packages/e2e/README.md', part))
  const { status, stdout, stderr } = typed(command, { cwd: folder, env: { NO_COLOR: '1' } })
  expect({ status, stdout, stderr }).toMatchObject({ status: 0, stdout: expect.stringMatching(/\b1 passed|pass 1\b/) })
})
