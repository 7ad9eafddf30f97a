/** It can yield times in milliseconds, for which the process has to stay before the next step. */
type Flush = () => Iterable<number>

const flushes = new Set<Flush>()

let isExiting = false

/** All connections take each step together, so that the exit takes no longer with many of them. */
const flushAll = (): void => {
  isExiting = true
  const pending = [...flushes].map((flush) => Iterator.from(flush()))
  for (let ms = 1; ms > 0;) {
    ms = pending.reduce((longest, steps) => Math.max(longest, steps.next().value ?? 0), 0)
    // No timer runs any more.
    if (ms > 0) Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, ms)
  }
}

/**
 * Calls `flush` when the process exits, which is the last moment at which a socket still sends, until the function that
 * is returned is called. One listener for all of them: each on its own would soon be taken for a leak.
 */
export const flushAtExit = (flush: Flush): (() => void) => {
  if (flushes.size === 0) process.on('exit', flushAll)
  flushes.add(flush)
  return () => {
    flushes.delete(flush)
    if (flushes.size === 0) process.off('exit', flushAll)
  }
}

/** A command from a later listener for `exit` gets no further tick, so its caller has to send it. */
export const flushIfExiting = (): void => {
  if (isExiting) flushAll()
}
