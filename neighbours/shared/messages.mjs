/** After this time a sender goes on with its next message, and the earlier one may still arrive. */
const PATIENCE_MS = 500

/**
 * Messages that are sent, and have to arrive by the end of the run. Call `arrived` with each that does. `work` resolves
 * when its message arrives, and calls `goOn` if that takes long.
 */
export const messages = (send) => {
  const found = []
  const waiting = new Map()
  return {
    arrived: (id) => {
      found.push(id)
      waiting.get(id)?.()
      waiting.delete(id)
    },
    work: (id, goOn) =>
      new Promise((resolve, reject) => {
        waiting.set(id, resolve)
        setTimeout(goOn, PATIENCE_MS)
        Promise.resolve(send(id)).catch(reject)
      }),
    found: () => found,
  }
}
