const Redis = require('ioredis')

// Bundled and run under `register`, this succeeds only if it is told that nothing was replaced.
process.exitCode = 1
process.on('warning', ({ code }) => {
  if (code === 'SWITCHMASTER_NOT_REPLACED') process.exitCode = 0
})
new Redis({ sentinels: [{ host: '127.0.0.1', port: 1 }], name: 'mymaster', lazyConnect: true }).disconnect()
