import { execFile } from 'node:child_process'
import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { promisify } from 'node:util'
import { startLocal } from '../packages/e2e/dist/index.js'

const page = new URL('../packages/client/docs/integrations.md', import.meta.url)
const folder = new URL('.snippets/', import.meta.url)

/** Runs every program on the page about neighbours as it stands there, and returns whether all of them work. */
export async function trySnippets() {
  const programs = [...readFileSync(page, 'utf8').matchAll(/^## (.*?)\n[\s\S]*?```js\n([\s\S]*?)```/gm)]
  mkdirSync(folder, { recursive: true })
  const cluster = await startLocal({ replicas: 0, sentinels: 1 })
  const env = { ...process.env, ...cluster.env }
  let work = true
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
