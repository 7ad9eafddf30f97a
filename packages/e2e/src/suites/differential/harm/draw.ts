import * as fc from 'fast-check'
import { CLIENT_ACTIONS } from '../actions/client.js'
import { collectMessages, MASTER_ACTIONS } from '../actions/connection.js'
import { anyOptions, generate } from '../draw.js'
import { Program } from '../program.js'
import { ALL_GRANTS, GRANTS, type Grant, PASSWORD } from './grants.js'
import { awaitWrite, HABITS, type Habit, writeSteadily } from './habits.js'
import { ALL_LAYOUTS, LAYOUTS, type Layout, SENTINELS_DOWN } from './layouts.js'

export interface Combination {
  readonly layout: Layout
  readonly grant: Grant
  readonly habit: Habit
  readonly durable: 'preferred' | boolean
}

/** The three lengths have no common divisor, so this many consecutive seeds contain every combination of them. */
const CYCLE = LAYOUTS.length * GRANTS.length * HABITS.length

/** The same holds for the default's longer lists, so this many seeds contain every pair of layout, user and habit. */
const PAIRS = ALL_LAYOUTS.length * HABITS.length

/** A cycle with `durable: false`, one with `true` where that can write, and the pairs of the default. */
export const COMBINATIONS: number = 2 * CYCLE + PAIRS

export const combinationOf = (seed: number): Combination => {
  const index = seed % COMBINATIONS
  const pick = <T>(list: readonly T[]): T => list[index % list.length] as T
  const [layout, grant, habit] = [pick(LAYOUTS), pick(GRANTS), pick(HABITS)]
  if (index >= 2 * CYCLE) return { layout: pick(ALL_LAYOUTS), grant: pick(ALL_GRANTS), habit, durable: 'preferred' }
  const durable = index >= CYCLE && grant !== 'no-wait' && habit.end === undefined
  return { layout: durable && layout.lacksReplicas ? SENTINELS_DOWN : layout, grant, habit, durable }
}

const someActions = fc.array(fc.oneof(...CLIENT_ACTIONS, ...MASTER_ACTIONS), { maxLength: 15, size: 'max' })

/** By this time a new process has found the servers that it can reach. */
const WARM_UP_MS = 500

/** The program of a seed. It depends on nothing else but the server's version, so a child process can draw it again. */
export const programOf = (seed: number, version: number): Program => {
  const { layout, grant, habit, durable } = combinationOf(seed)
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
      ...(durable && { durable }),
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
