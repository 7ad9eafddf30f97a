import { readFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { NEEDED, nodeTooOld } from '../../../src/base/node-version.js'

const textOf = (path: string): string => readFileSync(new URL(`../../../${path}`, import.meta.url), 'utf8')

describe('a Node that is too old', () => {
  it.each(['25.9.0', '24.21.0', '18.0.0', '9.0.0'])('is told apart: %s', (version) => {
    expect(nodeTooOld(version)).toBe(`Node.js ${NEEDED} or later is required, but this is ${version}.`)
  })

  it.each(['26.0.0', '26.15.1', '27.0.0', '100.1.0'])('is not %s', (version) => {
    expect(nodeTooOld(version)).toBeUndefined()
  })

  it('is the one that the package says', () => {
    expect((JSON.parse(textOf('package.json')) as { engines: { node: string } }).engines.node).toBe(`>=${NEEDED}`)
  })

  it('is said before anything is imported that it cannot load', () => {
    const imported = [...textOf('cli/main.ts').matchAll(/^import (?!type).* from '(.*)'/gm)].map(([, path]) => path)
    expect(imported).toEqual(['#library/base/node-version.js', './output.js'])
  })
})
