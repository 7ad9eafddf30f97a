import { globSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { published } from '../packages/published.mjs'
import { root } from '../setup/paths.mjs'
import { markdown } from './markdown.mjs'

// Our packages are on no registry, so a package there with one of our names could be anyone's.

const FETCHES =
  /\b(?:npx|pnpx|bunx|(?:pnpm|yarn) dlx|npm (?:exec|x)|(?:npm|pnpm|yarn(?: global)?|bun|deno) (?:install|i|add))\b(.*)/g
const OUR_NAME =
  /^(?:--package=|npm:)?(?:@switchmaster\/[\w-]+|(?:kubectl-)?switchmaster(?:-[\w-]+)?)(?:@(?!git\+|file:).*)?$/

/** Whether a line has a command, as text or as an array of arguments, that takes one of our names from a registry. */
function fetchesOurName(line) {
  return [...line.replaceAll(/['"],\s*\[?['"]/g, ' ').matchAll(FETCHES)].some(([, rest]) =>
    rest
      .split(/[`'"#|;&]/, 1)[0]
      .split(/\s+/)
      .some((word) => OUR_NAME.test(word)),
  )
}

it.each([
  'npx switchmaster doctor',
  'run `npx --package @switchmaster/client switchmaster doctor`',
  "['npx', '--yes', '--package=@switchmaster/client', 'doctor']",
  "spawn('npx', ['switchmaster-e2e', 'list'])",
  'npm install --global @switchmaster/manifests',
  'npm i ioredis @switchmaster/client@0.1.0',
  'pnpm dlx kubectl-switchmaster',
  'yarn add @switchmaster/e2e',
])('%s is recognized as a fetch from a registry', (line) => {
  expect(fetchesOurName(line)).toBe(true)
})

it.each([
  'npm install @switchmaster/client@git+file:///path/to/switchmaster',
  'npm install /path/to/switchmaster/tarballs/switchmaster-client-0.1.0.tgz',
  'after `npm install`, run `switchmaster doctor`',
  'npx vitest run',
])('%s is allowed', (line) => {
  expect(fetchesOurName(line)).toBe(false)
})

it('no page, message, script or workflow fetches one of our names from a registry', () => {
  const sources = [
    'packages/*/{src,kustomize,chart-source,examples}/**/*.*',
    'packages/*/examples/**/Dockerfile',
    'scripts/{.,!(test|node_modules)/**}/*.mjs',
    '.github/**/*.yml',
    '{action.yml,.ci/run,package.json}',
  ]
  const files = [...markdown, ...globSync(sources, { cwd: root })]
  expect(files).toEqual(expect.arrayContaining(['README.md', 'scripts/pack.mjs', '.github/workflows/ci.yml']))
  const found = files.flatMap((file) =>
    readFileSync(join(root, file), 'utf8')
      .replaceAll('\\\n', ' ')
      .split('\n')
      .filter(fetchesOurName)
      .map((line) => `${file}: ${line}`),
  )
  expect(found).toEqual([])
})

it('no published package makes a package manager look up another of ours', () => {
  const named = published().flatMap(({ manifest: { dependencies, optionalDependencies, peerDependencies } }) =>
    Object.keys({ ...dependencies, ...optionalDependencies, ...peerDependencies }),
  )
  expect(named.filter((name) => name.includes('switchmaster'))).toEqual([])
})
