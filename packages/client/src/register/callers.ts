import { Socket } from 'node:net'
import { join, sep } from 'node:path'
import { getCallSites } from 'node:util'

/** Enough to reach the caller through `tls.connect()` and the wrappers of tracers. */
const MAX_FRAMES = 16

/** A socket for an HTTP request says nothing about Redis. An HTTP server is not listed, because its handlers use Redis. */
const HTTP_CLIENT = /^node:(https|_http_(agent|client)|.*(http2|undici))/

/**
 * Reports the path or URL of each script that opens a connection. The stack names a chunk however it was loaded, and a
 * tool that only reads or loads the chunk is not on it. The `net.client.socket` channel misses TLS on Node.js 22.12.
 */
export const watchCallers = (report: (script: string) => void): void => {
  const seen = new Set([__filename])
  const { connect } = Socket.prototype
  Socket.prototype.connect = function (this: Socket, ...args: unknown[]): Socket {
    const scripts = getCallSites(MAX_FRAMES, { sourceMap: false }).map(({ scriptName }) => scriptName)
    for (const script of scripts.some((name) => HTTP_CLIENT.test(name)) ? [] : scripts) {
      if (seen.has(script) || script.startsWith('node:')) continue
      seen.add(script)
      report(script)
    }
    return Reflect.apply(connect, this, args)
  }
}

/** Whether the copy of ioredis in `folder` is the caller, as when it connects to a sentinel or to a node of a `Cluster`. */
export const isCalledByCopy = (folder: string): boolean => {
  const scripts = getCallSites(MAX_FRAMES, { sourceMap: false }).map(({ scriptName }) => scriptName)
  return scripts.find((script) => !script.startsWith(__dirname + sep))?.startsWith(join(folder, 'built', sep)) === true
}
