import { readFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { parse } from 'yaml'
import { readFlags } from '../../src/cli/flags.js'

const read = (path: string): string => readFileSync(new URL(`../../${path}`, import.meta.url), 'utf8')

const { configMapGenerator } = parse(read('kustomize/base/kustomization.yaml'))
const { literals }: { literals: string[] } = configMapGenerator.find(
  ({ name }: { name: string }) => name === 'redis-config',
)

const settings = literals.map((literal) => literal.split('=') as [string, string])

// The installer has no option `auth`: it derives that setting from the passwords.
// What the scripts fall back on is held to the same in scripts/style.test.ts.
describe.each(settings.filter(([name]) => name !== 'auth'))('%s of the base', (name, value) => {
  it('is the default that the help tells', () => {
    expect(readFlags(['--help'], {}, 'it', 200)).toMatchObject({
      text: expect.stringMatching(new RegExp(`--${name} .*\\(default: ${value}\\)$`, 'm')),
    })
  })

  it('is the default that the option tells', () => {
    const option = name.replace(/-(\w)/g, (_, letter: string) => letter.toUpperCase())
    const told = new RegExp(`Default: \`?(\\w+)\`?\\. \\*/\\n  readonly ${option}\\?`)
    expect(read('src/options/options.ts').match(told)?.[1]).toBe(value)
  })
})

it.each(settings)('%s of the base is the value on the page of the settings', (name, value) => {
  expect(read('../../docs/helm-values.md').match(new RegExp(`^\\| \`${name}\` \\| \`?(\\w+)`, 'm'))?.[1]).toBe(value)
})
