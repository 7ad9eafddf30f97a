export { TailRetries } from './retries.js'
export { TrailingRole } from './trailing-role.js'
