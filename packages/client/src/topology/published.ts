/** The watches of one cluster learn of the same event within this time. */
const SAME_EVENT_MS = 10_000

/**
 * The events that a process has lately published. Clients with different options have a watch each, and every watch
 * notices the same failover.
 */
export class Published {
  readonly #events = new Map<string, { readonly at: number; readonly watches: WeakSet<object> }>()

  /** Records that a watch has noticed an event. Returns false if another has published that very one. */
  isNew(event: string, watch: object, now: number): boolean {
    for (const [key, { at }] of this.#events) if (now - at > SAME_EVENT_MS) this.#events.delete(key)
    const earlier = this.#events.get(event)?.watches
    // A watch that notices it for the second time has seen it happen again.
    const isNew = earlier === undefined || earlier.has(watch)
    if (isNew) this.#events.set(event, { at: now, watches: new WeakSet([watch]) })
    else earlier.add(watch)
    return isNew
  }
}
