// Preloaded before register, this ends its 30 seconds of patience as soon as the program has started.
const timers = require('node:timers/promises')
const { setTimeout } = timers
timers.setTimeout = (ms, ...more) => setTimeout(ms === 30_000 ? 0 : ms, ...more)
