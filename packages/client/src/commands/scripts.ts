import type { CommandTable } from './command-table.js'
import { type Call, specOf } from './spec.js'

/** Whether the server has not run a script because its cache lacks it. */
export const isNoScript = (reply: unknown): boolean => reply instanceof Error && reply.message.startsWith('NOSCRIPT')

/** Whether a read-only call has failed because its script writes or publishes, or its `#!lua` line lacks `no-writes`. */
export const needsWrites = ({ message }: Error): boolean =>
  /(?:^|-)READONLY |Write commands are not allowed from read-only scripts|script with write flag/.test(message)

/** Whether the call of a script or function has as many keys as it announces. The server runs no other. */
export const hasValidKeys = ({ args }: Call): boolean =>
  /^(?:0|[1-9]\d*)$/.test(String(args[1])) && Number(args[1]) <= args.length - 2

/** Whether a call of SCRIPT can be repeated at any time with the same effect. */
export const isScriptQuery = ({ args }: Call): boolean => /^(?:load|exists)$/i.test(String(args[0]))

const QUOTED_PUBLISH = /['"[]s?publish['"\]]/i

const isPublish = (arg: unknown): boolean => typeof arg === 'string' && /^s?publish$/i.test(arg)

/**
 * Whether a script may publish a message. A server that refuses writes still publishes, so such a script can have had an
 * effect although it fails with a refusal. `source` is `undefined` if it is unknown.
 */
export const mayPublish = ({ args }: Call, source: string | undefined): boolean =>
  source === undefined || QUOTED_PUBLISH.test(source) || args.some(isPublish)

/** Lua's comments and strings. */
export const COMMENT_OR_STRING: RegExp =
  /--\[(=*)\[.*?\]\1\]|--[^\r\n]*|\[(=*)\[.*?\]\2\]|"(?:\\.|[^"\\])*"|'(?:\\.|[^'\\])*'/gs

export const withoutComments = (source: string): string =>
  source.replace(COMMENT_OR_STRING, (token) => (token.startsWith('--') ? ' ' : token))

const LITERAL_CALL = /call\s*\(\s*['"]([\w.]+)['"]\s*[,)]/gi

/** These words can lead to a command whose name is computed, if they are left after the literal calls. */
const OTHER_CALL = /call\b|\b(?:redis|server)\b(?!\.\w)|\b(?:_G|load|loadstring|getfenv)\b/

/** BullMQ's scripts, and others, call Redis through a local such as `rcall`. */
const ALIAS = /\blocal\s+\w*call\s*=\s*(?:redis|server)\.p?call\b(?!\s*[({'"])/g

/** The commands that a script calls by a literal name, in lower case, and whether it certainly calls no others. */
export const callsOf = (source: string): { readonly names: readonly string[]; readonly isComplete: boolean } => ({
  names: [...new Set(Array.from(source.matchAll(LITERAL_CALL), ([, name = '']) => name.toLowerCase()))],
  isComplete: !OTHER_CALL.test(source.replace(ALIAS, '').replace(LITERAL_CALL, 'literal')),
})

/** A script that declares its flags either is refused before it starts, or may neither write nor publish. */
export const startsUnchecked = (call: Call, source: string | undefined): boolean =>
  specOf(call).runsScript && specOf(call).name !== 'fcall' && !source?.startsWith('#!')

/** Outside of a Lua function, this passes an error on to the caller. */
const RETURNED_PCALL = /\breturn\s+(?:redis|server)\.pcall\s*\([^()]*\)\s*(?=end\b|else|$)/g

/**
 * Whether a script can report success although the server has refused its write, because it catches errors. `source` is
 * `undefined` if it is unknown.
 */
export const mayHideRefusal = (call: Call, source: string | undefined, table: CommandTable): boolean => {
  if (!startsUnchecked(call, source)) return false
  if (source === undefined) return true
  if (!source.includes('pcall')) return false
  const code = withoutComments(source)
  if (!(code.includes('function') ? code : code.replace(RETURNED_PCALL, '')).includes('pcall')) return false
  const { names, isComplete } = callsOf(code)
  return !isComplete || names.some((name) => table.kindOf(name, undefined) === 'write' && !isPublish(name))
}
