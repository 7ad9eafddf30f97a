import { requireFromClient } from '../../../base/client-library.js'
import { sha1 } from './forms.js'

interface Lua {
  readonly source: string
  readonly sha: string
}

const LIMIT = 'isFull = isOver and'

const lowered = (lua: Lua): Lua => {
  if (!lua.source.includes(LIMIT)) throw new Error(`The client's durable/lua.ts no longer has "${LIMIT}".`)
  const source = lua.source.replace(LIMIT, 'isFull = bytes > 20 and')
  return { source, sha: sha1(source) }
}

/** Makes the batches of this process's client stop after a few replies. The real limit takes megabytes to reach. */
export const lowerBatchLimit = (): void => {
  const scripts = requireFromClient('./durable/lua.js') as { BATCH: Lua; wrap(...args: unknown[]): Lua }
  const { BATCH, wrap } = scripts
  scripts.BATCH = lowered(BATCH)
  scripts.wrap = (...args) => lowered(wrap(...args))
}
