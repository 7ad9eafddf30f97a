import { describe, expect, it } from 'vitest'
import { readFlags } from '../../src/cli/flags.js'

const help = (args: string, columns: number): string => {
  const request = readFlags(args.split(' '), {}, 'switchmaster-manifests', columns)
  if (request.type !== 'help') throw new Error(`Expected help, got ${request.type}.`)
  return request.text
}

describe('the help', () => {
  it.each([44, 60, 80])('fits into a terminal of %i columns', (columns) => {
    const lines = `${help('--help', columns)}${help('forward -h', columns)}`.split('\n')
    expect(lines.filter((line) => line.length > columns)).toEqual([])
  })

  it('has a description beside its term if there is room, and otherwise below', () => {
    expect(help('--help', 120)).toMatch(/^ {2}--no-password {2,}disable authentication$/m)
    expect(help('--help', 50)).toContain('\n  --no-password\n    disable authentication\n')
  })

  it('of a command lists only the options that apply to it', () => {
    expect(help('delete --help', 120)).toContain('--volumes')
    expect(help('scale --help', 120)).toMatch(/scale \[options\] <replicas>.*--dry-run/s)
    expect(help('scale --help', 120)).not.toContain('--volumes')
  })
})

describe('a mistake on the command line', () => {
  it.each(['--password hunter2', '--password=hunter2', '--passwords', '-phunter2'])(
    '%s is neither shown nor turned off',
    (flag) => {
      const request = readFlags(['apply', ...flag.split(' ')], {})
      expect(request.type).toBe('misuse')
      expect(JSON.stringify(request)).not.toMatch(/hunter2|--no-password/)
    },
  )

  it('says in which unit it reads a --timeout that looks like milliseconds', () => {
    expect(readFlags(['apply', '--timeout', '5000'], {})).toMatchObject({
      warning: expect.stringContaining('5000 seconds'),
    })
    for (const time of ['300', '5000s'])
      expect(readFlags(['apply', '--timeout', time], {})).not.toHaveProperty('warning')
  })
})
