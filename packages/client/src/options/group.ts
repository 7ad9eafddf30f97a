import { LONGEST_TIMER_MS } from '../base/clock.js'
import { configError } from '../base/errors.js'
import { show } from './show.js'
import { isOff, parseBoolean, parseNumber } from './text.js'
import { suggest } from './typos.js'

/** What a value may be: in words, for the error, and as a test. */
export interface Check {
  readonly expected: string
  readonly allows: (value: unknown) => boolean
  /** A valid value for the error, if the option's default is not a number. */
  readonly example?: number | string
  /** Defined if `false` turns the option off. It then has this value. */
  readonly off?: { readonly value: unknown }
  /** Converts the text of a variable or URL parameter, which `what` names. Default: to a number, if it is one. */
  readonly parse?: (text: string, what: string) => unknown
}

const isNumber = (value: unknown, least: number, most: number): value is number =>
  typeof value === 'number' && value >= least && value <= most

/** Looked at elsewhere. */
export const anything: Check = { expected: 'anything', allows: () => true }

export const trueOrFalse: Check = { expected: 'true or false', allows: (value) => typeof value === 'boolean' }

export const oneOf = (...choices: readonly unknown[]): Check => ({
  expected: choices.map((choice) => (typeof choice === 'string' ? `'${choice}'` : choice)).join(' or '),
  allows: (value) => choices.includes(value),
})

/** Also accepts `false`, which stands for `value`. */
export const orOff = (check: Check, value: unknown): Check => ({
  ...check,
  expected: `false or ${check.expected}`,
  off: { value },
})

export const wholeNumber = (least: number): Check => ({
  expected: `a whole number, ${least} or more`,
  allows: (value) => Number.isSafeInteger(value) && Number(value) >= least,
})

export const atLeast = (least: number): Check => ({
  expected: `a number, ${least} or more`,
  allows: (value) => isNumber(value, least, Number.MAX_VALUE),
})

export const positive: Check = {
  expected: 'a positive, finite number',
  allows: (value) => isNumber(value, Number.MIN_VALUE, Number.MAX_VALUE),
}

/** A time that a timer can hold. */
export const milliseconds: Check = {
  expected: `a number above 0 and up to ${LONGEST_TIMER_MS} (milliseconds)`,
  allows: (value) => isNumber(value, Number.MIN_VALUE, LONGEST_TIMER_MS),
}

export const millisecondsFrom = (least: number, most: number): Check => ({
  expected: `a number from ${least} to ${most} (milliseconds)`,
  allows: (value) => isNumber(value, least, most),
})

/** Turns a word for on or off into the boolean, if the option takes that. A valid value, such as a limit of 0, stays. */
export const meaningOf = (check: Check, value: unknown): unknown => {
  const meant = parseBoolean(value)
  if (meant === undefined || check.allows(value)) return value
  return check.allows(meant) || (!meant && check.off) ? meant : value
}

/** The one conversion for variables and URL parameters. It leaves a text that it cannot convert for the check to refuse. */
export const fromText = (what: string, check: Check, text: string): unknown =>
  meaningOf(check, check.parse ? check.parse(text, what) : (parseNumber(text) ?? text))

/** Returns the value, or what `false` stands for. Throws `CONFIG_INVALID` if the check does not allow it. */
export const checked = (what: string, check: Check, given: unknown, example: unknown = check.example): unknown => {
  const value = meaningOf(check, given)
  if (value === false && check.off) return check.off.value
  if (check.allows(value)) return value
  const suchAs = example === undefined ? '' : `, such as ${show(example)}`
  throw configError(`Expected ${what} to be ${check.expected}${suchAs}, got ${show(value)}.`)
}

/** An option that holds options. */
export interface Group<Options> {
  /** Its path among the options, such as `failover.journal`. */
  readonly title: string
  /** In the order in which they are documented. */
  readonly names: readonly (keyof Options & string)[]
  readonly declared: Readonly<Record<string, readonly [byDefault: unknown, check: Check]>>
  /** What was given, with defaults filled in. Throws `CONFIG_INVALID` where that makes no sense. */
  readonly resolve: (given: unknown) => Options
}

/** Declares a group: for each of its options the default, and what else it may be. The unit is in the option's name. */
export const group = <Options extends object>(
  title: string,
  declared: { readonly [Name in keyof Options]-?: readonly [byDefault: Options[Name], check: Check] },
): Group<Options> => {
  const names = Object.keys(declared) as (keyof Options & string)[]
  const defaults = Object.freeze(Object.fromEntries(names.map((name) => [name, declared[name][0]]))) as Options
  const exampleOf = (name: keyof Options): unknown => {
    const [byDefault, { example }] = declared[name]
    return typeof byDefault === 'number' ? byDefault : example
  }
  const read = (name: string, value: unknown): unknown => {
    const known = names.find((candidate) => candidate === name)
    if (known === undefined) {
      const meant = suggest(name, names)
      const hint = meant ? `did you mean '${title}.${meant}'?` : `valid options are ${names.join(', ')}.`
      throw configError(`Unknown option '${title}.${name}': ${hint}`)
    }
    const [byDefault, check] = declared[known]
    return value === undefined ? byDefault : checked(`${title}.${name}`, check, value, exampleOf(known))
  }
  const resolve = (given: unknown): Options => {
    if (given === undefined || given === null) return defaults
    if (typeof given !== 'object' || Array.isArray(given)) {
      const name = names.find((candidate) => exampleOf(candidate) !== undefined) as keyof Options & string
      throw configError(
        `Expected ${title} to be an object, such as { ${name}: ${show(exampleOf(name))} }, got ${show(given)}.`,
      )
    }
    const said = Object.entries(given).map(([name, value]) => [name, read(name, value)])
    return Object.freeze({ ...defaults, ...Object.fromEntries(said) })
  }
  return { title, names, declared, resolve }
}

/** `condition && value` gives `false`, which leaves an option unset if it has no other way to be off. */
export const unlessFalse = (given: unknown): unknown => (isOff(given) ? undefined : given)
