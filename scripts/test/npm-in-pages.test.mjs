import { globSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { installLine } from '../packages/pack.mjs'
import { root } from '../setup/paths.mjs'
import { markdown } from './markdown.mjs'

it('the pages name commands of npm that there are', () => {
  const { scripts } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'))
  const pages = markdown.map((page) => readFileSync(join(root, page), 'utf8')).join('\n')
  const named = new Set([...pages.matchAll(/\bnpm run ([\w:]+)/g)].map(([, name]) => name))
  expect(named.size).toBeGreaterThan(10)
  expect([...named].filter((name) => !(name in scripts))).toEqual([])
})

const CLONE = '/path/to/switchmaster'
const INSTALL_LINES = ['client', 'e2e', 'manifests'].flatMap((name) => [
  installLine(CLONE, name),
  // A global tool has no project to keep its tarball in.
  `npm install --global ${CLONE}/tarballs/*-${name}-*.tgz`,
])

/** The lines that copy or install a tarball in another way than `npm run pack` prints. */
const otherInstalls = (text) =>
  INSTALL_LINES.reduce((rest, line) => rest.replaceAll(line, ''), text)
    .split('\n')
    .filter((line) => /tarballs\/\S*\.tgz|^\s*(npm (install|i)|(pnpm|yarn) add) .*\.tgz/.test(line))

it.each([
  `cp ${CLONE}/tarballs/*-client-*.tgz vendor/switchmaster-client.tgz`,
  'npm install ./vendor/switchmaster-client.tgz',
  `npm install "$(npm pack ${CLONE}/tarballs/*-client-*.tgz)"`,
])('%s is recognized as another install line', (line) => {
  expect(otherInstalls(line)).toEqual([line])
})

it('the pages and messages have only the install line that `npm run pack` prints', () => {
  const read = (file) => readFileSync(join(root, file), 'utf8')
  for (const page of ['README.md', 'docs/start.md'])
    expect.soft(read(page), page).toContain(installLine(CLONE, 'client'))
  const files = [...markdown, ...globSync('packages/*/{src,cli}/**/*.ts', { cwd: root })]
  expect(files.flatMap((file) => otherInstalls(read(file)).map((line) => `${file}: ${line}`))).toEqual([])
})
