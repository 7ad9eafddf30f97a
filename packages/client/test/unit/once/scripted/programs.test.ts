import { describe, expect, it } from 'vitest'
import { play } from './play.js'

/** `SEED=123` plays one program and prints what happens in it; `PROGRAMS=5001-9000` plays others than usual. */
const { SEED, ROUNDS, PROGRAMS = ROUNDS === 'all' ? '1-10000' : '1-160' } = process.env
const [first = 1, last = first] = PROGRAMS.split('-').map(Number)

/** Ten times what one takes on a quiet machine. */
const MAX_MS = 300

const EXPECTED = [
  ...['NOREPLICAS', 'READONLY', 'OOM', 'BUSY', 'NOSCRIPT', 'lag', 'leak check'],
  ...['plain', 'script', 'multi', 'alone'].map((route) => `route ${route}`),
  ...['in-doubt to queued', 'in-doubt to replied', 'sent to queued', 'incomplete to replied'],
]

const playAll = (): void => {
  const seen = new Set<string>()

  it('no program breaks a check', { timeout: 60_000 + (last - first) * MAX_MS }, async () => {
    for (let seed = first; seed <= last; seed++) {
      const { violation, events } = await play(seed)
      if (violation) expect.fail(`${violation.message}\nRun it again with SEED=${seed}.`)
      for (const event of events) seen.add(event)
    }
  })

  it('a write that a full master has refused does not run behind the transaction that has overtaken it', async () => {
    expect((await play(598)).violation).toBeUndefined()
  })

  it('the programs meet every fault, route and state', () => {
    expect(EXPECTED.filter((event) => !seen.has(event))).toEqual([])
  })

  it('a seed plays the same program again', async () => {
    for (const seed of [1, 2, 3]) {
      const [one, other]: [string[], string[]] = [[], []]
      await play(seed, one)
      await play(seed, other)
      expect(other).toEqual(one)
    }
  })
}

const playOne = (seed: number): void => {
  it('the program breaks no check', async () => {
    const trace: string[] = []
    const { violation } = await play(seed, trace)
    console.log(trace.join('\n'))
    expect(violation).toBeUndefined()
  })
}

describe("a client with resend: 'once' on a scripted socket", () =>
  SEED === undefined ? playAll() : playOne(Number(SEED)))
