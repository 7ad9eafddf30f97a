import { COMMENT_OR_STRING, callsOf, withoutComments } from './scripts.js'
import { type Spec, specOf } from './spec.js'

const KEY = String.raw`KEYS\[[^[\]]+\]`
const NAMES = String.raw`\w+(?:\s*,\s*\w+)*`

/** `local a, b = KEYS[1], KEYS[2]` with nothing appended to a key, or a loop over KEYS. */
const KEY_VARIABLES = new RegExp(
  String.raw`\blocal\s+(${NAMES})\s*=\s*(${KEY}(?:\s*,\s*${KEY})*)(?=\s*(?:[;,]|$|(?!and\b|or\b)[A-Za-z_]))` +
    String.raw`|\bfor\s+\w+\s*,\s*(\w+)\s+in\s+i?pairs\(KEYS\)`,
  'g',
)

/** The parameters of a function, or a list of names and what follows it. A match that always succeeds takes linear time. */
const LISTS =
  /\bfunction\b[^(]*(\([^)]*\))|[\w.]+(?:\[[^\]]*\]+)*(?:\s*,\s*[\w.]+(?:\[[^\]]*\]+)*)*(\s*=(?!=)|\s+in\b)?/g

/** The names that are parameters, loop variables or the targets of an assignment. */
const assignedIn = (code: string): Set<string> =>
  new Set(
    Array.from(code.matchAll(LISTS)).flatMap(([list, parameters, operator]) =>
      parameters || operator ? list.replace(/\[[^\]]*\]/g, '').split(/\W+/) : [],
    ),
  )

/** Any other use of KEYS could change the table. */
const READS_OF_KEYS = new RegExp(String.raw`${KEY}|#KEYS\b|\b(?:i?pairs|unpack)\(KEYS\b`, 'g')

const CALL = /call\s*\(\s*'([\w.]+)'/gi

/** The arguments that follow a command's name in a call, as source text. */
const argumentsAt = (code: string, start: number): string[] => {
  const args: string[] = []
  for (let [at, from, depth] = [start, start, 0]; at < code.length && depth >= 0; at++) {
    const character = code[at] as string
    if ('([{'.includes(character)) depth++
    else if (')]}'.includes(character)) depth--
    if (depth > 0 || (depth === 0 && character !== ',')) continue
    args.push(code.slice(from, at).trim())
    from = at + 1
  }
  return args.slice(1)
}

/** How many of a command's first arguments are keys that matter; `undefined` if there can be others. */
type KeyCount = (spec: Spec) => number | undefined

const changedKeys: KeyCount = (spec) => spec.changedKeys

const usedKeys: KeyCount = ({ name, cache, changedKeys, isKeyless, isHarmless }) => {
  if (changedKeys !== 0) return changedKeys
  if (cache === 'reads-key' || /^p?ttl$/.test(name)) return 1
  return cache === 'reads-keys' ? Number.POSITIVE_INFINITY : isKeyless || isHarmless ? 0 : undefined
}

/** Takes a script without comments that calls every command by a literal name. */
const declares = (uncommented: string, countOf: KeyCount): boolean => {
  const code = uncommented.replace(COMMENT_OR_STRING, (text) =>
    /^.[\w.]+.$/.test(text) ? `'${text.slice(1, -1)}'` : "''",
  )
  const variables = new Set<string>()
  const rest = code.replace(KEY_VARIABLES, (_, names?: string, keys?: string, loopVariable?: string) => {
    const others = (names ?? loopVariable ?? '').split(',').map((name) => name.trim())
    for (const name of others.splice(0, keys?.split(/\]\s*,/).length ?? 1)) variables.add(name)
    return `; ${others.join()} = 0 `
  })
  // The fields of a table look like assignments.
  const assigned = assignedIn(rest.replace(/\{[^{}]*\}/g, (table) => (/\bfunction\b/.test(table) ? table : '{}')))
  if (assigned.has('KEYS') || /\bKEYS\b/.test(code.replace(READS_OF_KEYS, ''))) return false
  const isDeclared = (arg: string): boolean =>
    new RegExp(`^(?:${KEY}|unpack\\(KEYS\\))$`).test(arg) || (variables.has(arg) && !assigned.has(arg))
  return Array.from(code.matchAll(CALL)).every(({ 0: call, 1: name = '', index }) => {
    const count = countOf(specOf({ name }))
    if (count === undefined) return false
    return argumentsAt(code, index + call.length)
      .slice(0, count)
      .every(isDeclared)
  })
}

interface Analysis {
  readonly writesOnlyDeclaredKeys: boolean
  readonly usesOnlyDeclaredKeys: boolean
  readonly receives: boolean
}

const analyze = (source: string): Analysis => {
  const uncommented = withoutComments(source)
  const { names, isComplete } = callsOf(uncommented)
  return {
    writesOnlyDeclaredKeys: isComplete && declares(uncommented, changedKeys),
    usesOnlyDeclaredKeys: isComplete && declares(uncommented, usedKeys),
    receives: names.some((name) => specOf({ name }).receives),
  }
}

/** A program can build a new script for each call, so the results start over at this many sources or characters. */
const MAX_RESULTS = 500
const MAX_TOTAL_LENGTH = 2 * 1024 * 1024

const results = new Map<string, Analysis>()
let totalLength = 0

const analysisOf = (source: string): Analysis => {
  const known = results.get(source)
  if (known !== undefined) return known
  const result = analyze(source)
  if (source.length > MAX_TOTAL_LENGTH) return result
  if (results.size >= MAX_RESULTS || totalLength + source.length > MAX_TOTAL_LENGTH) {
    results.clear()
    totalLength = 0
  }
  results.set(source, result)
  totalLength += source.length
  return result
}

/**
 * Whether a script's source shows that it changes no key other than those in KEYS. Every command has to be called by a
 * literal name, and each key that it changes has to be an element of KEYS, or a variable that is never anything else.
 */
export const writesOnlyDeclaredKeys = (source: string): boolean => analysisOf(source).writesOnlyDeclaredKeys

/** The same for the keys that it reads too. */
export const usesOnlyDeclaredKeys = (source: string): boolean => analysisOf(source).usesOnlyDeclaredKeys

/** Whether a script calls a pop or a stream read by its name. */
export const scriptReceives = (source: string): boolean => analysisOf(source).receives
