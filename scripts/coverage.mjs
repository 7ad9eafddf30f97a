process.argv.push('--coverage')
await import('./test.mjs')
