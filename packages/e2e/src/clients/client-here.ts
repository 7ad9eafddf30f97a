import { createRequire } from 'node:module'
import { dirname, sep } from 'node:path'
import * as shared from '@switchmaster/client'
import { sourceAddress } from './source-address.js'

type Client = typeof shared

const require = createRequire(import.meta.url)
const copies = new Map<string, Client>()

/**
 * `@switchmaster/client` as a program has it that runs where the caller does. What the client does for all of its users
 * happens in the async context that it was loaded in, and a place is such a context: so each place has a copy of its own.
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
