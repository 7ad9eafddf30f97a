import * as fc from 'fast-check'
import { xorshift128plus } from 'pure-rand/generator/xorshift128plus'
import { Random } from '../../base/random.js'
import type { Action } from './actions/action.js'
import { addArrivals } from './actions/arrivals.js'
import { CACHE_ACTIONS } from './actions/cache.js'
import { CLIENT_ACTIONS, closing } from './actions/client.js'
import { CONNECTION_ACTIONS, collectMessages } from './actions/connection.js'
import { awaitAbandoned, BATCH_ACTIONS, FAULT_ACTIONS, loseScripts, REAL_TIME_ACTIONS } from './actions/fault.js'
import { MIXED_ACTIONS } from './actions/mixed.js'
import { addStall } from './actions/stall.js'
import { addEnding, loadScripts, TAGGED_ACTIONS } from './actions/tagged.js'
import { anyCircumstances, type Circumstances, withoutLateReplies } from './circumstances.js'
import { FAULT_KINDS, isFault, type Kind, MOMENTS } from './moments.js'
import { Program } from './program.js'
import type { ProgramOptions } from './side.js'

type Commands = Iterable<fc.Command<Program, undefined>>

/** Optional features of the client that a run turns on for all its programs, or combines at random. */
export const MODES = ['default', 'durable', 'cache', 'faults', 'combined', 'combined-faults', 'relay'] as const

export type Mode = (typeof MODES)[number]

/** Whether a mode has faults in place of the planned failover. */
export const hasFaults = (mode: Mode): boolean => mode === 'faults' || mode === 'combined-faults' || mode === 'relay'

/** What a seed has drawn. fast-check keeps what it needs for shrinking beside each value. */
export interface Draw {
  readonly seed: number
  /** Which simpler variant was taken at each step of shrinking. */
  readonly path: readonly number[]
  readonly kind: Kind
  readonly mode: Mode
  readonly options: fc.Value<ProgramOptions>
  readonly commands: fc.Value<Commands>
  /** `undefined` in real time. */
  readonly circumstances: fc.Value<Circumstances> | undefined
}

/** The first choice of each option is its default, which shrinking moves towards. */
const OPTIONS = {
  protocol: fc.constantFrom(3, 2),
  db: fc.constantFrom(0, 0, 1),
  keyPrefix: fc.constantFrom('', '', 'app:'),
  enableAutoPipelining: fc.constantFrom(false, false, true),
  lazyConnect: fc.constantFrom(false, false, true),
  enableOfflineQueue: fc.constantFrom(true, true, true, false),
  readFrom: fc.constantFrom(
    'master',
    'master',
    'master',
    'master',
    'replicaPreferred',
    'replica',
    'nearest',
    'masterPreferred',
  ),
  resend: fc.constantFrom('safe', 'safe', 'all', 'none'),
  unaware: fc.constantFrom(false, false, true),
}

const { resend: _, ...WITHOUT_RESEND } = OPTIONS

const FAULT_OPTIONS = {
  ...WITHOUT_RESEND,
  // Without an offline queue, the application asks for an error whenever there is no connection.
  enableOfflineQueue: fc.constant(true),
  stringNumbers: fc.constantFrom(false, false, true),
  replyMapping: fc.constantFrom('legacy', 'resp3'),
}

/** A cache needs RESP3, and its reads go to the master. */
const CACHE = {
  protocol: 3,
  readFrom: 'master',
  cache: { maxEntries: 1000, maxBytes: 2 ** 20, ttlMs: 60_000 },
} as const

type Features = fc.Arbitrary<Partial<ProgramOptions>>

const anyWriteOption: Features = fc.constantFrom(
  {},
  { resend: 'once' },
  { resend: 'once' },
  { durable: 'preferred' },
  { durable: true },
  { durable: { replicas: 'majority' } },
  { durable: { replicas: 'all' } },
)
const anyCache: Features = fc.constantFrom({}, CACHE)
const anyTimeout: Features = fc.constantFrom({}, { commandTimeout: 300_000 })

/** The mode `relay` varies only what decides how a write is sent and given up. */
const RELAY_FEATURES: readonly Features[] = [
  fc.record({ protocol: OPTIONS.protocol, lazyConnect: OPTIONS.lazyConnect }),
  fc.constantFrom({ resend: 'once' }, { resend: 'once' }, { durable: true }, { durable: { timeoutMs: 150 } }),
  fc.constantFrom({}, {}, {}, {}, {}, {}, { commandTimeout: 20 }, { commandTimeout: 100 }),
]

const combining = (base: fc.Arbitrary<ProgramOptions>, ...features: Features[]): fc.Arbitrary<ProgramOptions> =>
  fc.tuple(base, ...features).map((parts) => Object.assign({}, ...parts))

export const anyOptions = (mode: Mode): fc.Arbitrary<ProgramOptions> => {
  if (mode === 'relay') return combining(fc.constant(DEFAULTS), ...RELAY_FEATURES)
  if (mode === 'faults') return fc.record(FAULT_OPTIONS)
  if (mode === 'combined-faults') return combining(fc.record(FAULT_OPTIONS), anyCache, anyTimeout)
  if (mode !== 'combined') return fc.record(OPTIONS)
  return combining(fc.record({ ...FAULT_OPTIONS, ...WITHOUT_RESEND }), anyWriteOption, anyCache, anyTimeout)
}

const ACTIONS = [...CLIENT_ACTIONS, ...CONNECTION_ACTIONS, { arbitrary: closing, weight: 1 }]

/** Each of these actions has many steps and awaits them, so at their full weight little else would meet the switch. */
const FEW_CACHE_ACTIONS = CACHE_ACTIONS.map((each) => ({ ...each, weight: 3 }))

const FURTHER_ACTIONS: Readonly<Record<Exclude<Mode, 'relay'>, readonly fc.WeightedArbitrary<Action>[]>> = {
  default: [],
  durable: [],
  cache: CACHE_ACTIONS,
  faults: FAULT_ACTIONS,
  combined: [...MIXED_ACTIONS, ...FEW_CACHE_ACTIONS, ...BATCH_ACTIONS],
  'combined-faults': [...MIXED_ACTIONS, ...FEW_CACHE_ACTIONS, ...FAULT_ACTIONS],
}

/** One kind of action can hide the faults of another, so most simulated programs have only a few kinds. */
const actionsOf = (seed: number, mode: Mode, isSimulated: boolean): readonly fc.WeightedArbitrary<Action>[] => {
  if (mode === 'relay') return TAGGED_ACTIONS
  const all = [...ACTIONS, ...FURTHER_ACTIONS[mode]]
  if (!isSimulated) return all
  const possible = all.filter((each) => !REAL_TIME_ACTIONS.includes(each))
  const random = new Random(seed)
  return random.chance(0.3) ? possible : Array.from({ length: random.between(3, 8) }, () => random.pick(possible))
}

const anyCommands = (seed: number, mode: Mode, isSimulated: boolean): fc.Arbitrary<Commands> =>
  fc.commands([fc.oneof(...actionsOf(seed, mode, isSimulated))], {
    maxCommands: isSimulated ? 50 : 100,
    size: 'max',
    disableReplayLog: true,
  })

/** The first value of `fc.sample`, which is asynchronous and drops the context for shrinking. */
export const generate = <T>(arbitrary: fc.Arbitrary<T>, seed: number): fc.Value<T> => {
  const source = xorshift128plus(seed)
  source.jump()
  return arbitrary.generate(new fc.Random(source), undefined)
}

/** What a seed runs through. Every third planned failover is `SENTINEL FAILOVER`, and the faults take turns. */
export const kindOf = (seed: number, mode: Mode): Kind => {
  if (mode === 'relay') return mode
  if (hasFaults(mode)) return FAULT_KINDS[seed % FAULT_KINDS.length] as Kind
  return seed % 3 === 0 ? 'failover' : 'switchover'
}

/** Draws the program of a seed. */
export const draw = (seed: number, mode: Mode = 'default', isSimulated = false): Draw => ({
  seed,
  path: [],
  mode,
  kind: kindOf(seed, mode),
  options: generate(anyOptions(mode), seed),
  commands: generate(anyCommands(seed, mode, isSimulated), -seed),
  // With the same seed as the options, the circumstances would depend on them.
  circumstances: isSimulated
    ? generate(anyCircumstances(kindOf(seed, mode)), new Random(~seed).between(0, 2 ** 30))
    : undefined,
})

/** fast-check wraps each command, to note whether it has run. */
const momentOf = (wrapper: fc.Command<Program, undefined>): number =>
  MOMENTS.indexOf((Reflect.get(wrapper, 'cmd') as Action).moment)

/** The options of a mode. With `durable`, the drawn retry policy has no use, so it chooses the number of replicas. */
const optionsOf = (mode: Mode, { resend, protocol }: ProgramOptions): Partial<ProgramOptions> => {
  if (mode === 'default' || mode === 'relay') return {}
  const mapping = protocol === 2 ? ({ replyMapping: 'legacy' } as const) : {}
  if (hasFaults(mode)) return { durable: true, ...mapping }
  if (mode === 'combined') return mapping
  if (mode === 'cache') return CACHE
  return { resend: 'once', durable: { replicas: resend === 'safe' ? 1 : resend === 'all' ? 'all' : 'majority' } }
}

/** The drawn circumstances, as far as the client's options promise to hide a switch in them. */
export const circumstancesOf = ({ kind, mode, options, circumstances }: Draw): Circumstances | undefined => {
  const { durable, resend } = { ...options.value_, ...optionsOf(mode, options.value_) }
  const drawn = circumstances?.value_
  return drawn && !durable && resend !== 'once' ? withoutLateReplies(drawn, kind) : drawn
}

/** Turns a draw into steps, for a server of the given version. */
export const compile = (drawn: Draw, namespace: string, version: number): Program => {
  const { kind, mode, options, commands } = drawn
  const circumstances = circumstancesOf(drawn)
  // Only switchover() stops the old master, so only there is it safe for a client to ignore the sentinels' news.
  const unaware = options.value_.unaware && kind === 'switchover'
  const { stall, arrivals = [], enableOfflineQueue = options.value_.enableOfflineQueue } = circumstances ?? {}
  const settings = { ...options.value_, ...optionsOf(mode, options.value_), unaware, enableOfflineQueue }
  const program = new Program(settings, namespace, version, isFault(kind) ? kind : undefined)
  program.circumstances = circumstances
  if (stall) addStall(program, stall)
  const collecting = arrivals.map((each) => addArrivals(program, each))
  if (kind === 'flush') loseScripts(program)
  if (kind === 'relay') loadScripts(program)
  const inOrder = [...commands.value_].sort((one, other) => momentOf(one) - momentOf(other))
  fc.modelRun(() => ({ model: program, real: undefined }), inOrder)
  if (kind === 'relay') addEnding(program, circumstances?.ending)
  program.advanceTo('healthy')
  for (const step of collecting) program.add(step)
  collectMessages(program)
  if (program.fault) awaitAbandoned(program)
  return program
}

const MOST_CANDIDATES = 1500

const simplerValues = <T>(arbitrary: fc.Arbitrary<T>, value: fc.Value<T> | undefined): readonly fc.Value<T>[] =>
  value ? [...arbitrary.shrink(value.value_, value.context).take(MOST_CANDIDATES)] : []

/** Simpler variants of a draw that has been compiled. */
export const simplerThan = (drawn: Draw): readonly Draw[] => {
  const { seed, mode, kind, path } = drawn
  const isSimulated = drawn.circumstances !== undefined
  return [
    ...simplerValues(anyOptions(mode), drawn.options).map((options) => ({ options })),
    ...simplerValues(anyCircumstances(kind), drawn.circumstances).map((circumstances) => ({ circumstances })),
    ...simplerValues(anyCommands(seed, mode, isSimulated), drawn.commands).map((commands) => ({ commands })),
  ].map((change, index) => ({ ...drawn, ...change, path: [...path, index] }))
}

const DEFAULTS: ProgramOptions = {
  protocol: 3,
  db: 0,
  keyPrefix: '',
  enableAutoPipelining: false,
  lazyConnect: false,
  enableOfflineQueue: true,
  readFrom: 'master',
  resend: 'safe',
  stringNumbers: false,
  replyMapping: 'legacy',
  unaware: false,
}

/** The options of a program that differ from the defaults, and its circumstances. */
export const unusualOptions = ({ options, circumstances }: Program): object => ({
  ...Object.fromEntries(Object.entries(options).filter(([name, value]) => Reflect.get(DEFAULTS, name) !== value)),
  ...circumstances,
})
