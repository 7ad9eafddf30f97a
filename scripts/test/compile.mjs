import { spawnSync } from 'node:child_process'
import { mkdtempDisposableSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { root } from '../setup/paths.mjs'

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

/** Pairs of a name and a module for each block of a page. The lines have the numbers that they have in the page. */
export const modulesOf = (page, text) =>
  [...text.matchAll(/(?<=^```(ts|js)\n).*?(?=^```)/gms)]
    .filter(([, language]) => language === 'ts' || !RUN_ELSEWHERE.includes(page))
    .map(({ 0: code, index }, at) => [
      `${page.replaceAll('/', '+')}.${at}`,
      `${text.slice(0, index).replace(/.+/g, '')}${code}export {}\n`,
    ])

/** Returns what the compiler finds wrong with the modules, given the built packages. */
export function typeErrorsOf(modules) {
  // From here all packages are found, this one by its own name.
  using folder = mkdtempDisposableSync(join(root, 'packages/e2e/dist/pages-'))
  writeFileSync(join(folder.path, 'tsconfig.json'), JSON.stringify(CONFIG))
  writeFileSync(join(folder.path, 'before.d.ts'), BEFORE)
  for (const [name, code] of modules) writeFileSync(join(folder.path, `${name}.mts`), code)
  return spawnSync(join(root, 'node_modules/.bin/tsc'), ['-p', folder.path], { encoding: 'utf8' }).stdout
}
