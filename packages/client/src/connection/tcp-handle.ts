import { readSync } from 'node:fs'
import type { Socket } from 'node:net'

interface Handle {
  readonly fd?: number
  readonly writeQueueSize?: number
  /** The TCP handle beneath a TLS handle. */
  readonly _parent?: Handle
}

const handleOf = (socket: Socket | undefined): Handle | undefined => {
  const handle = (socket as { _handle?: Handle | null } | undefined)?._handle
  return handle?._parent ?? handle ?? undefined
}

/** Node.js has no public way to see how far one large write has come: `writableLength` changes only at its end. */
export const unsentOf = (socket: Socket | undefined): number => handleOf(socket)?.writeQueueSize ?? 0

/**
 * Reads past the socket's stream, which ruins that, so it is only for a process that is exiting. Returns `false` if the server
 * has sent nothing since the last call, and may yet do so. Windows has no descriptor to read.
 */
export const discardInput = (socket: Socket | undefined): boolean => {
  const buffer = Buffer.allocUnsafe(65_536)
  let hasRead = false
  try {
    while (readSync(handleOf(socket)?.fd ?? -1, buffer) > 0) hasRead = true
    return true
  } catch (error) {
    return hasRead || (error as NodeJS.ErrnoException).code !== 'EAGAIN'
  }
}
