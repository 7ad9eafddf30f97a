import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import { CALM, FENCED, NOT_READY, Place } from './place.js'

/** A program whose every write says which database it is for, on a client that loses its connection. */
class Program {
  readonly place = new Place()
  #selected = 0
  #writes = 0

  select(database: number, name = 'select'): void {
    this.place.issue(`${name} ${database}`)
    this.#selected = database
  }

  write(): void {
    this.place.issue(`set for:${this.#selected} ${this.#writes++}`)
  }

  /** What has reached a database that it was not meant for. */
  get astray(): string[] {
    const { sent, databases } = this.place
    const reached = sent.map((line, i) => `${databases[i]}: ${line}`)
    return reached.filter((line) => /set for/.test(line) && !/^(\d+): set for:\1 /.test(line))
  }
}

const lost = (program: Program): void => {
  program.place.gate.update(FENCED)
  program.place.reconnect()
  program.place.gate.update(NOT_READY)
}

it('what was in flight for another database than what is selected last, by what is held, reaches its own', () => {
  const program = new Program()
  program.select(2)
  program.place.redis.commandQueue.shift()
  program.write()
  program.select(0)
  lost(program)
  program.write()
  program.select(2, 'SELECT')
  program.place.ready(CALM)
  program.write()
  expect(program.astray).toEqual([])
  expect(program.place.sent.slice(-1)).toEqual(['set for:2 2'])
})

it('a SELECT of the program during the next handshake does not overtake what is held', () => {
  const program = new Program()
  lost(program)
  program.write()
  program.select(3)
  program.place.ready(CALM)
  program.write()
  expect(program.astray).toEqual([])
})

const database = fc.nat(3)
const steps = fc.array(
  fc.oneof(
    { weight: 4, arbitrary: fc.constant('write' as const) },
    { weight: 3, arbitrary: database.map((select) => ({ select })) },
    fc.constantFrom('answer' as const, 'lose' as const, 'ready' as const, 'ready, fenced' as const, 'calm' as const),
  ),
  { maxLength: 30 },
)

it('every write reaches the database that was selected when it was issued, whatever happens to its connection', async () => {
  await fc.assert(
    fc.property(steps, (list) => {
      const program = new Program()
      const { place } = program
      for (const step of [...list, 'ready' as const, 'calm' as const, 'write' as const]) {
        const isConnected = place.redis.status === 'ready'
        if (step === 'write') program.write()
        else if (typeof step === 'object') program.select(step.select)
        else if (step === 'answer') place.redis.commandQueue.items.splice(0)
        else if (step === 'lose' && isConnected) lost(program)
        else if (step === 'ready' && !isConnected) place.ready(CALM)
        else if (step === 'ready, fenced' && !isConnected) place.ready(FENCED)
        else if (step === 'calm' && isConnected) place.gate.update(CALM)
      }
      expect(program.astray).toEqual([])
    }),
    { numRuns: 1000 },
  )
})
