import * as fc from 'fast-check'
import { CLIENT_ACTIONS } from '../actions/client.js'
import { collectMessages, MASTER_ACTIONS } from '../actions/connection.js'
import { anyOptions, generate } from '../draw.js'
import { Program } from '../program.js'
import { GRANTS, type Grant, PASSWORD } from './grants.js'
import { awaitWrite, HABITS, type Habit, writeSteadily } from './habits.js'
import { LAYOUTS, type Layout, SENTINELS_DOWN } from './layouts.js'

export interface Combination {
  readonly layout: Layout
  readonly grant: Grant
  readonly habit: Habit
  readonly isDurable: boolean
}

/** The three lengths have no common divisor, so this many consecutive seeds contain every combination of them. */
const CYCLE = LAYOUTS.length * GRANTS.length * HABITS.length

/** Every other cycle has a durable client, where that can write. */
export const COMBINATIONS: number = 2 * CYCLE

export const combinationOf = (seed: number): Combination => {
  const pick = <T>(list: readonly T[]): T => list[seed % list.length] as T
  const [layout, grant, habit] = [pick(LAYOUTS), pick(GRANTS), pick(HABITS)]
  const isDurable = Math.floor(seed / CYCLE) % 2 === 1 && grant !== 'no-wait' && habit.end === undefined
  return { layout: isDurable && layout.lacksReplicas ? SENTINELS_DOWN : layout, grant, habit, isDurable }
}

const someActions = fc.array(fc.oneof(...CLIENT_ACTIONS, ...MASTER_ACTIONS), { maxLength: 15, size: 'max' })

/** By this time a new process has found the servers that it can reach. */
const WARM_UP_MS = 500

/** The program of a seed. It depends on nothing else but the server's version, so a child process can draw it again. */
export const programOf = (seed: number, version: number): Program => {
  const { layout, grant, habit, isDurable } = combinationOf(seed)
  const [options, first, middle, last, end] = generate(
    fc.tuple(
      anyOptions('default'),
      someActions,
      fc.tuple(...(habit.middle ?? [])),
      someActions,
      fc.tuple(...(habit.end ?? [])),
    ),
    seed,
  ).value
  const program = new Program(
    {
      ...options,
      readFrom: 'master',
      resend: 'safe',
      unaware: false,
      username: grant,
      password: PASSWORD,
      ...(isDurable && { durable: true }),
    },
    `p${seed}:`,
    version,
  )
  // A denied FUNCTION LOAD discards its transaction, whose defined scripts ioredis then wrongly takes for cached.
  if (grant === 'documented') program.hasFunctions = false
  writeSteadily(program, WARM_UP_MS)
  program.advanceTo('healthy')
  writeSteadily(program, layout.steadyMs)
  for (const action of [...first, ...middle, ...last]) action.run(program)
  awaitWrite(program)
  collectMessages(program)
  program.barrier()
  for (const action of end) action.run(program)
  return program
}
