import { createRequire } from 'node:module'

const ioredisOf = (file: string) => {
  const load = createRequire(file)
  const path = load.resolve('ioredis')
  return { path, isLoaded: path in load.cache, version: String(load('ioredis/package.json').version) }
}

/** `@switchmaster/client/register` sets this global. It makes `instanceof` hold for the clients of every copy. */
export const REGISTERED: unique symbol = Symbol.for('switchmaster.register')

let isChecked = false

/**
 * Tells the program, once, that its own `ioredis` is another copy than the one that this package builds on: then clients from
 * here are not `instanceof` that one's class, and TypeScript refuses them where it is asked for.
 */
export const warnOfSecondCopy = (program: string | undefined = process.argv[1]): void => {
  if (isChecked || program === undefined || REGISTERED in globalThis) return
  isChecked = true
  try {
    const [ours, other] = [ioredisOf(__filename), ioredisOf(program)]
    if (ours.path === other.path || !other.isLoaded) return
    process.emitWarning(
      `this application loads ioredis ${other.version} in addition to the ioredis ${ours.version} of ` +
        '@switchmaster/client, so instanceof checks and TypeScript types do not match between them. Depend on ' +
        `ioredis ~${ours.version} in package.json, or import Redis only from @switchmaster/client.`,
      { type: 'SwitchmasterWarning', code: 'SWITCHMASTER_TWO_IOREDIS' },
    )
  } catch {
    // In a bundle, or without an ioredis of its own: there is no other copy.
  }
}
