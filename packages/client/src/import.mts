// What `import` gives. All else is CommonJS, so that there is one class however it was loaded.
import './base/check-node.js'

export * from './index.js'
export { Redis as default } from './index.js'
