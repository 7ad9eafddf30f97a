exports.recordMetrics = exports.recordSpans = require('../require.js')
