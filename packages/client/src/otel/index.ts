import '../base/check-node.js'

export { recordMetrics, recordSpans } from './recorders.js'
