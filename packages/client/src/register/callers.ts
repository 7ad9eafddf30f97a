import { subscribe } from 'node:diagnostics_channel'
import { dirname, join, sep } from 'node:path'
import { getCallSites } from 'node:util'

/** Enough to reach the caller through `tls.connect()` and the wrappers of tracers. */
const MAX_FRAMES = 18

/** A socket for an HTTP request says nothing about Redis. An HTTP server is not listed, because its handlers use Redis. */
const HTTP_CLIENT = /^node:(https|_http_(agent|client)|.*(http2|undici))/

/** The first is this file, which has no `__filename` in an ESM bundle. */
const scriptsOnStack = (): string[] =>
  getCallSites(MAX_FRAMES + 1, { sourceMap: false }).map(({ scriptName }) => scriptName)

/**
 * Reports the path or URL of each script that opens a connection. The stack names a chunk however it was loaded, and a
 * tool that only reads or loads the chunk is not on it.
 */
export const watchCallers = (report: (script: string) => void): void => {
  const seen = new Set(scriptsOnStack().slice(0, 1))
  subscribe('net.client.socket', () => {
    const scripts = scriptsOnStack()
    for (const script of scripts.some((name) => HTTP_CLIENT.test(name)) ? [] : scripts) {
      if (seen.has(script) || script.startsWith('node:')) continue
      seen.add(script)
      report(script)
    }
  })
}

/** Whether the copy of ioredis in `folder` is the caller, as when it connects to a sentinel or to a node of a `Cluster`. */
export const isCalledByCopy = (folder: string): boolean => {
  const [own = '', ...scripts] = scriptsOnStack()
  return scripts.find((script) => dirname(script) !== dirname(own))?.startsWith(join(folder, 'built', sep)) === true
}
