import { BOOLEANS, CHOICES, INTEGERS, SIZES, TEXTS } from './directive-names.js'

/** What the arguments of a directive in redis.conf must look like. */
interface Form {
  /** Completes the advice "write ...". */
  readonly expected: string
  /** The number of arguments. Without it, the pattern decides, or there must be at least one. */
  readonly count?: number
  /** Matches the unquoted arguments, joined by spaces, ignoring case. A message may show the arguments of such a form. */
  readonly pattern?: string
  /** No pattern describes the arguments, but a comment or another directive cannot be among them. */
  readonly isKeywords?: boolean
}

const SIZE = '[0-9]+[kmg]?b?'
const SIZE_TEXT = 'a whole number of bytes, or one with k, kb, m, mb, g or gb, like 256mb'

const words = (text: string): string[] => text.trim().split(/\s+/)

const repeated = (pattern: string): string => `${pattern}( +${pattern})*`

const choice = (text: string): Form => ({
  count: 1,
  pattern: words(text).join('|'),
  expected: `one of ${words(text).join(', ')}`,
})

const FORMS: readonly (readonly [names: string, form: Form])[] = [
  [BOOLEANS, { count: 1, pattern: 'yes|no', expected: 'yes or no' }],
  [INTEGERS, { count: 1, pattern: '-?[0-9]+', expected: 'a whole number, without a unit' }],
  [SIZES, { count: 1, pattern: SIZE, expected: SIZE_TEXT }],
  [`${TEXTS} include`, { count: 1, expected: 'one value, in quotes if it has spaces or is empty' }],
  ...Object.entries(CHOICES).map(([names, text]) => [names, choice(text)] as const),
  ['maxmemory-clients', { count: 1, pattern: `${SIZE}|[0-9]+%`, expected: `a percentage, ${SIZE_TEXT}` }],
  ['slot-migration-max-failover-repl-bytes', { count: 1, pattern: `-1|${SIZE}`, expected: `-1, ${SIZE_TEXT}` }],
  [
    'cluster-slot-stats-enabled',
    { pattern: repeated('(no|yes|cpu|net|mem)'), expected: 'yes, no, or some of cpu, net and mem' },
  ],
  [
    'notify-keyspace-events',
    { count: 1, pattern: '[a-z$]*', expected: 'the event classes as one word, like Ex, or ""' },
  ],
  ['save', { pattern: `|${repeated('[0-9]+ +[0-9]+')}`, expected: 'pairs of seconds and changes, like 3600 1, or ""' }],
  [
    'client-output-buffer-limit',
    {
      pattern: repeated(`(normal|replica|slave|pubsub) +${SIZE} +${SIZE} +[0-9]+`),
      expected: 'a class, two sizes and seconds, like replica 256mb 64mb 60',
    },
  ],
  ['oom-score-adj-values', { pattern: '[-+]?[0-9]+( +[-+]?[0-9]+){2}', expected: 'three whole numbers' }],
  ['latency-tracking-info-percentiles', { pattern: '[0-9. ]*', expected: 'percentiles, like 50 99 99.9, or ""' }],
  [
    'shutdown-on-sigint shutdown-on-sigterm',
    { pattern: repeated('(default|save|nosave|now|force|safe|failover)'), expected: 'flags, like nosave now' },
  ],
  ['rename-command', { count: 2, expected: 'a command and its new name, or "" to disable it' }],
  ['bind rdma-bind', { isKeywords: true, expected: 'one or more addresses' }],
  ['user', { isKeywords: true, expected: 'a user name and its rules' }],
  ['loadmodule', { expected: "the module's path" }],
  // The table of refused settings has the reason against these.
  ['replicaof slaveof', { expected: 'no such line' }],
]

/** The table that _check-directives.tpl reads. */
export const DIRECTIVES: {
  readonly forms: readonly Form[]
  /** The index in `forms` of each directive. */
  readonly formOf: Readonly<Record<string, number>>
  /** Matches the settings of modules: those with a dot, and those of the modules that Redis 8 includes. */
  readonly ofModules: string
} = {
  forms: FORMS.map(([, form]) => form),
  formOf: Object.fromEntries(FORMS.flatMap(([names], index) => words(names).map((name) => [name, index]))),
  ofModules: '\\.|^(search|ts|bf|cf|json|vset)-',
}
