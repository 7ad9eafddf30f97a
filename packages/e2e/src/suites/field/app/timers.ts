import timers from 'node:timers'

// This module has to load before the client, which keeps the timer functions that it finds.

/** Node.js marks a timer that has fired or was cleared. */
type Timer = NodeJS.Timeout & { readonly _destroyed: boolean }

const created = new Set<Timer>()

// `process.getActiveResourcesInfo()` omits the timers that do not keep the process alive, which can leak as well.
for (const name of ['setTimeout', 'setInterval'] as const) {
  const counting = new Proxy(timers[name], {
    apply: (create, self, args): Timer => {
      const timer: Timer = Reflect.apply(create, self, args)
      created.add(timer)
      return timer
    },
  })
  for (const owner of [timers, globalThis]) Object.assign(owner, { [name]: counting })
}

/** The number of pending timers. It also lets go of the others, so call it before the heap is measured. */
export const countTimers = (): number => {
  for (const timer of created) if (timer._destroyed) created.delete(timer)
  return created.size
}
