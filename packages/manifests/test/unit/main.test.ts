import { EventEmitter } from 'node:events'
import { readFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { NEEDED, nodeTooOld } from '../../src/cli/node-version.js'
import { guardOutput } from '../../src/cli/output.js'

describe('a Node that is too old', () => {
  it.each(['25.9.0', '24.21.0', '18.0.0', '9.0.0'])('is told apart: %s', (version) => {
    expect(nodeTooOld(version)).toBe(`Node.js ${NEEDED} or later is required, but this is ${version}.`)
  })

  it.each(['26.0.0', '26.15.1', '27.0.0', '100.1.0'])('is not %s', (version) => {
    expect(nodeTooOld(version)).toBeUndefined()
  })

  it('is the one that the package says', () => {
    const text = readFileSync(new URL('../../package.json', import.meta.url), 'utf8')
    expect((JSON.parse(text) as { engines: { node: string } }).engines.node).toBe(`>=${NEEDED}`)
  })

  it('is said before anything is imported that it cannot load', () => {
    const text = readFileSync(new URL('../../src/cli/main.ts', import.meta.url), 'utf8')
    const imported = [...text.matchAll(/^import .* from '(.*)'/gm)].map(([, path]) => path)
    expect(imported).toEqual(['./node-version.js', './output.js'])
  })
})

describe('output that cannot be written', () => {
  const failure = (code: string): string | undefined => {
    const stream = new EventEmitter()
    let told: string | undefined
    guardOutput(stream, (reason) => {
      told = reason
    })
    stream.emit('error', Object.assign(new Error(`${code}: a reason`), { code }))
    return told
  }

  it('is no failure where nobody reads it any more', () => {
    expect(failure('EPIPE')).toBeUndefined()
    expect(failure('ERR_STREAM_DESTROYED')).toBeUndefined()
  })

  it('is one where the disk is full', () => {
    expect(failure('ENOSPC')).toBe('the output cannot be written (ENOSPC: a reason)')
  })
})
