import { spawnSync } from 'node:child_process'
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { root } from '../setup/paths.mjs'
import { markdown } from './markdown.mjs'

/** JavaScript that other tests run, and that cares less for null than TypeScript does. */
const RUN_ELSEWHERE = ['docs/start.md', 'docs/recipes.md']

/** What a page leaves out because it stands further up, and the packages that are not installed here. */
const BEFORE = `
declare const { createPool, Redis }: typeof import('@switchmaster/client')
declare const redis: import('@switchmaster/client').Redis
declare const signal: AbortSignal
declare const kubeconfig: string
declare const readToken: () => Promise<string>
declare module '@switchmaster/*' {}
declare module '*'
`

const CONFIG = {
  compilerOptions: {
    module: 'nodenext',
    target: 'esnext',
    types: ['node'],
    strict: true,
    noEmit: true,
    skipLibCheck: true,
  },
}

/** Each block as a module of its own, whose lines have the numbers that they have in the page. */
const blocksOf = (page) => {
  const text = readFileSync(join(root, page), 'utf8')
  const blocks = [...text.matchAll(/(?<=^```(ts|js)\n).*?(?=^```)/gms)]
  return blocks
    .filter(([, language]) => language === 'ts' || !RUN_ELSEWHERE.includes(page))
    .map(({ 0: code, index }) => `${text.slice(0, index).replace(/.+/g, '')}${code}export {}\n`)
}

it('the TypeScript and JavaScript of every page fits the types of the packages', { timeout: 60_000 }, () => {
  // From here all packages are found, this one by its own name.
  const folder = mkdtempSync(join(root, 'packages/e2e/dist/pages-'))
  try {
    writeFileSync(join(folder, 'tsconfig.json'), JSON.stringify(CONFIG))
    writeFileSync(join(folder, 'before.d.ts'), BEFORE)
    for (const page of markdown) {
      for (const [at, code] of blocksOf(page).entries())
        writeFileSync(join(folder, `${page.replaceAll('/', '+')}.${at}.mts`), code)
    }
    expect(spawnSync(join(root, 'node_modules/.bin/tsc'), ['-p', folder], { encoding: 'utf8' }).stdout).toBe('')
  } finally {
    rmSync(folder, { recursive: true })
  }
})
