import type { Call } from './spec.js'

const QUOTED_PUBLISH = /['"[]s?publish['"\]]/i

const isPublish = (arg: unknown): boolean => typeof arg === 'string' && /^s?publish$/i.test(arg)

/**
 * Whether a script may publish a message. A server that refuses writes still publishes, so such a script can have had an
 * effect although it fails with a refusal. `source` is `undefined` if it is unknown.
 */
export const mayPublish = ({ args }: Call, source: string | undefined): boolean =>
  source === undefined || QUOTED_PUBLISH.test(source) || args.some(isPublish)

/** The commands that a script calls by a literal name, in lower case. */
export const commandsNamedIn = (source: string): string[] =>
  Array.from(source.matchAll(/call\s*\(\s*['"]([\w.]+)['"]/gi), ([, name = '']) => name.toLowerCase())
