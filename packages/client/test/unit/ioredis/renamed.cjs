// For each argument, loads the built client on a copy of ioredis in which that name is changed, and prints the results.
const { readFileSync } = require('node:fs')
const { dirname } = require('node:path')

const client = require.resolve('../../../dist/index.js')
const folders = { ioredis: dirname(require.resolve('ioredis')), client: dirname(client) }
const load = require.extensions['.js']
const results = {}

for (const name of process.argv.slice(2)) {
  for (const file of Object.keys(require.cache))
    if (file.startsWith(folders.ioredis) || file.startsWith(folders.client)) delete require.cache[file]
  require.extensions['.js'] = (module, file) => {
    if (!file.startsWith(folders.ioredis)) return load(module, file)
    const rename = (text) => (text === name ? `${name}Renamed` : text)
    return module._compile(readFileSync(file, 'utf8').replace(/require\("[^"]*"\)|\w+/g, rename), file)
  }
  try {
    const { Redis } = require(client)
    new Redis({ port: 1, lazyConnect: true })
    results[name] = 'accepted'
  } catch (error) {
    results[name] = `${error.code}: ${error.message}`
  }
}
console.log(JSON.stringify(results))
