import { LONGEST_TIMER_MS } from '../base/clock.js'
import { configError } from '../base/errors.js'
import { show } from './show.js'
import { suggest } from './typos.js'

/** What a value may be: in words, for the error, and as a test. */
export interface Check {
  readonly expected: string
  readonly allows: (value: unknown) => boolean
}

const isNumber = (value: unknown, least: number, most: number): value is number =>
  typeof value === 'number' && value >= least && value <= most

/** Looked at elsewhere. */
export const anything: Check = { expected: 'anything', allows: () => true }

export const oneOf = (...choices: readonly string[]): Check => ({
  expected: choices.map((choice) => `'${choice}'`).join(' or '),
  allows: (value) => choices.some((choice) => choice === value),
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
  expected: 'a positive, finite number (milliseconds)',
  allows: (value) => isNumber(value, Number.MIN_VALUE, LONGEST_TIMER_MS),
}

export const millisecondsFrom = (least: number, most: number): Check => ({
  expected: `a number from ${least} to ${most} (milliseconds)`,
  allows: (value) => isNumber(value, least, most),
})

/** An option that holds options. */
export interface Group<Options> {
  /** In the order in which they are documented. */
  readonly names: readonly (keyof Options & string)[]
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
  const check = (name: string, value: unknown): void => {
    const known = names.find((candidate) => candidate === name)
    if (known === undefined) {
      const meant = suggest(name, names)
      const hint = meant ? `did you mean '${title}.${meant}'?` : `valid options are ${names.join(', ')}.`
      throw configError(`Unknown option '${title}.${name}': ${hint}`)
    }
    const { expected, allows } = declared[known][1]
    if (value === undefined || allows(value)) return
    throw configError(`Expected ${title}.${name} to be ${expected}, got ${show(value)}.`)
  }
  const resolve = (given: unknown): Options => {
    if (given === undefined || given === null) return defaults
    if (typeof given !== 'object' || Array.isArray(given)) {
      throw configError(`Expected ${title} to be an object, got ${show(given)}.`)
    }
    const said = Object.entries(given)
    for (const [name, value] of said) check(name, value)
    return Object.freeze({ ...defaults, ...Object.fromEntries(said.filter(([, value]) => value !== undefined)) })
  }
  return { names, resolve }
}
