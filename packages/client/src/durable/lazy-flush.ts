import { numberIn, parseInfo } from '../server/info.js'
import { encode } from './marker.js'
import type { ConnectionParts } from './parts.js'

const MEMORY = encode('info', 'memory')

const POLL_MS = 10

/** Calls `done` once the server has freed the objects that it has queued so far, or at once if it does not tell. */
export const awaitFreeing = ({ wire, clock }: Pick<ConnectionParts, 'wire' | 'clock'>, done: () => void): void => {
  let goal: number | undefined
  const ask = (): void => {
    wire.request(MEMORY, 1, ([reply]) => {
      const info = parseInfo(String(reply))
      const [pending = 0, freed = 0] = ['lazyfree_pending_objects', 'lazyfreed_objects'].map((name) =>
        numberIn(info, name),
      )
      goal ??= freed + pending
      if (pending === 0 || freed >= goal) done()
      else clock.after(POLL_MS, ask)
    })
    wire.flush()
  }
  ask()
}
