import { createRequire } from 'node:module'
import { registration } from '../base/registration.js'
import { warnOnce } from '../base/warn.js'

const ioredisOf = (file: string) => {
  const load = createRequire(file)
  const path = load.resolve('ioredis')
  return { path, isLoaded: path in load.cache, version: String(load('ioredis/package.json').version) }
}

let isChecked = false

/**
 * Tells the program, once, that its own `ioredis` is another copy than the one that this package builds on: then clients from
 * here are not `instanceof` that one's class, and TypeScript refuses them where it is asked for.
 */
export const warnOfSecondCopy = (program: string | undefined = process.argv[1]): void => {
  // `register` makes `instanceof` hold for the clients of every copy.
  if (isChecked || program === undefined || registration()) return
  isChecked = true
  try {
    const [ours, other] = [ioredisOf(__filename), ioredisOf(program)]
    if (ours.path === other.path || !other.isLoaded) return
    warnOnce(
      'SWITCHMASTER_TWO_IOREDIS',
      `this application loads ioredis ${other.version} in addition to the ioredis ${ours.version} of ` +
        '@switchmaster/client, so instanceof checks and TypeScript types do not match between them. Depend on ' +
        `ioredis ~${ours.version} in package.json, or import Redis only from @switchmaster/client.`,
    )
  } catch {
    // In a bundle, or without an ioredis of its own: there is no other copy.
  }
}
