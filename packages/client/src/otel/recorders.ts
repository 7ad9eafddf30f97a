// These are bundled apart from the entry point, which an old Node.js has to be able to parse.
export { recordMetrics } from './metrics.js'
export { recordSpans } from './spans.js'
