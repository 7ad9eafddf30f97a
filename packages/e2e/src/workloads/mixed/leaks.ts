import type { Redis } from '@switchmaster/client'

type Emitter = Redis['topology'] | NodeJS.Process

const countOf = (emitter: Emitter, name: string | symbol): number =>
  (emitter as NodeJS.Process).listenerCount(name as string)

const listenersOf = (emitter: Emitter): ReadonlyMap<string | symbol, number> =>
  new Map(emitter.eventNames().map((name) => [name, countOf(emitter, name)]))

/** Remembers who listens to what outlives the clients; the returned function names the listeners that have come since. */
export const watchListeners = (emitters: Readonly<Record<string, Emitter>>): (() => readonly string[]) => {
  const before = Object.entries(emitters).map(([name, emitter]) => ({ name, emitter, had: listenersOf(emitter) }))
  return () =>
    before.flatMap(({ name, emitter, had }) =>
      [...listenersOf(emitter)].flatMap(([event, count]) =>
        count > (had.get(event) ?? 0) ? [`${name}: ${String(event)}`] : [],
      ),
    )
}

/** What this program itself keeps open: the streams of its runner. */
const OWN = new Set(['PipeWrap', 'TTYWrap', 'FSReqCallback'])

/** What keeps this process from ending, by Node's own names. */
export const openResources = (): readonly string[] => process.getActiveResourcesInfo().filter((name) => !OWN.has(name))
