import { COMMENT_OR_STRING, mayPublish } from '../commands/scripts.js'

/** Lua's comments, strings, words, parentheses and line breaks. */
const TOKENS = new RegExp(`${COMMENT_OR_STRING.source}|\\w+|[()]|\\r\\n?|\\n\\r?`, 'gs')
const LINE_BREAKS = /\r\n?|\n\r?/g

const OPENERS: readonly string[] = ['for', 'while', 'function', 'if', 'do', '(']
const CLOSERS: readonly string[] = ['end', ')']

/** A block or a parenthesis that has not been closed yet. */
interface Scope {
  readonly opener: string
  /** Whether the given line has a call since this scope was opened. */
  hasCall: boolean
}

const isPublish = (token: string): boolean => !token.startsWith('--') && mayPublish({ name: 'eval', args: [] }, token)

/**
 * Whether a script that has failed in a call on `line` may have published before. Lua has no jumps, so a call precedes a
 * later PUBLISH unless it is in a function, shares a loop with that PUBLISH, or has it among its arguments.
 */
export const mayPublishBefore = (source: string, line: number): boolean => {
  const scopes: Scope[] = []
  let current = 1
  let hasPublish = false
  let isCallInFunction = false
  let awaitsDo = false
  for (const [token] of source.matchAll(TOKENS)) {
    // A `repeat` loop goes on into its condition, whose end only a parser could find.
    if (token === 'repeat') return true
    if (isPublish(token)) {
      hasPublish = true
      // The innermost parenthesis is that of the PUBLISH itself.
      const outer = scopes.at(-1)?.opener === '(' ? scopes.slice(0, -1) : scopes
      if (isCallInFunction || outer.some(({ opener, hasCall }) => hasCall && opener !== 'if' && opener !== 'do'))
        return true
    } else if (token === 'do' && awaitsDo) awaitsDo = false
    else if (OPENERS.includes(token)) {
      scopes.push({ opener: token, hasCall: false })
      awaitsDo ||= token === 'for' || token === 'while'
    } else if (CLOSERS.includes(token)) scopes.pop()

    if (token === '(' && current === line) {
      if (hasPublish) return true
      for (const scope of scopes) scope.hasCall = true
      isCallInFunction ||= scopes.some(({ opener }) => opener === 'function')
    }
    current += token.match(LINE_BREAKS)?.length ?? 0
  }
  return false
}
