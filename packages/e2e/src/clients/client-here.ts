import { createRequire } from 'node:module'
import { dirname, sep } from 'node:path'
import * as shared from '@switchmaster/client'
import { sourceAddress } from '../clusters/local/network/source-address.js'

type Client = typeof shared

const require = createRequire(import.meta.url)
const copies = new Map<string, Client>()

/**
 * A separate copy of `@switchmaster/client` for the caller's place. `place.run()` alone separates the connections. With a
 * copy, clients at different places share no other state either, such as the writes that invalidate a cache.
 */
export const clientHere = (): Client => {
  const place = sourceAddress()
  if (place === undefined) return shared
  const copy = copies.get(place) ?? loadAnew()
  copies.set(place, copy)
  return copy
}

const loadAnew = (): Client => {
  const entry = require.resolve('@switchmaster/client')
  const folder = dirname(entry) + sep
  const loaded = Object.entries(require.cache).filter(([file]) => file.startsWith(folder))
  for (const [file] of loaded) delete require.cache[file]
  const copy = require(entry) as Client
  Object.assign(require.cache, Object.fromEntries(loaded))
  return copy
}
