import { execFile } from 'node:child_process'
import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { promisify } from 'node:util'
import { startLocal } from '../packages/e2e/dist/index.js'
import { APPLICATION_ENV, applicationUsers } from '../packages/e2e/dist/internal.js'

const page = new URL('../docs/recipes.md', import.meta.url)
const folder = new URL('.snippets/', import.meta.url)

/** Runs every JavaScript block of the recipes unchanged, and returns whether all of them work. */
export async function trySnippets() {
  const programs = [...readFileSync(page, 'utf8').matchAll(/^#+ ([^\n]*)\n(?:(?!^#).)*?```js\n(.*?)```/gms)]
  mkdirSync(folder, { recursive: true })
  const cluster = await startLocal({ replicas: 1, sentinels: 1, ...applicationUsers() })
  const env = { ...process.env, ...cluster.env, ...APPLICATION_ENV }
  let work = programs.length > 0
  try {
    for (const [, title, code] of programs) {
      const file = new URL('program.mjs', folder)
      // A second is long enough for what goes wrong after the last line.
      writeFileSync(file, `${code}\nsetTimeout(() => process.exit(), 1000)\n`)
      try {
        await promisify(execFile)(process.execPath, [fileURLToPath(file)], { env, timeout: 30_000 })
        console.log(`works: ${title}`)
      } catch ({ stderr }) {
        console.error(`does not work: ${title}\n${stderr}`)
        work = false
      }
    }
  } finally {
    await cluster.close()
    rmSync(folder, { recursive: true, force: true })
  }
  return work
}
