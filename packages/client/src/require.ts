import './base/check-node.js'
import { Redis } from './index.js'

export * from './index.js'
export { Redis as default }

// What `require()` gives is the class, as with ioredis, with all that is exported as its properties.
for (const [name, value] of Object.entries(module.exports))
  Object.defineProperty(Redis, name, { value, enumerable: true })
module.exports = Redis
