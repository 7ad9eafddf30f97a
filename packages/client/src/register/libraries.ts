import { readFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'

/** A Redis client that `register` cannot replace, and the file that has its code. */
export interface Unreplaceable {
  readonly library: 'ioredis' | 'node-redis'
  readonly file: string
}

/** A minifier keeps these texts. An application may quote one, so both must occur. No pattern matches its own source. */
const TEXTS: ReadonlyArray<readonly [Unreplaceable['library'], readonly RegExp[]]> = [
  ['ioredis', [/All sentinels are\sunreachable/, /Requires the name\sof master/]],
  ['node-redis', [/Socket already\sopened/, /reconnect[S]trategy/]],
]

const INSTALLED_IOREDIS = /[\\/]built[\\/]connectors[\\/]SentinelConnector[\\/]index\.js$/

/** Whether a module is the one with which node-redis connects, in version 4 or later. */
export const isNodeRedis = (file: string): boolean =>
  /[\\/]@redis[\\/]client[\\/]dist[\\/]lib[\\/]client[\\/]socket\.js$/.test(file)

/** Finds node-redis and a bundled ioredis in a script, given by its path or URL. One that is no readable file has neither. */
export const unreplaceableIn = (script: string): Unreplaceable[] => {
  try {
    const file = script.startsWith('file:') ? fileURLToPath(script) : script
    if (INSTALLED_IOREDIS.test(file)) return []
    const source = readFileSync(file, 'latin1')
    return TEXTS.filter(([, texts]) => texts.every((text) => text.test(source))).map(([library]) => ({ library, file }))
  } catch {
    return []
  }
}
