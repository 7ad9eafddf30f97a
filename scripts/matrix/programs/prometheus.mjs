// Runs the example for Prometheus on the page about monitoring, and reads what Prometheus would.
import { match } from 'node:assert'
import { channel } from 'node:diagnostics_channel'
import { readFileSync, writeFileSync } from 'node:fs'

const page = readFileSync('node_modules/@switchmaster/client/docs/monitoring.md', 'utf8')
const [, example] = /```js\n([^`]*exporter-prometheus[^`]*)```/.exec(page)
writeFileSync('example.mjs', example)
await import('./example.mjs')

channel('switchmaster:reconnected').publish({ masterName: 'mymaster' })
/** The exporter does not say when it listens. */
const read = async (attempts = 100) => {
  try {
    return await (await fetch('http://127.0.0.1:9464/metrics')).text()
  } catch (error) {
    if (attempts === 0) throw error
    await new Promise((resolve) => setTimeout(resolve, 50))
    return read(attempts - 1)
  }
}
match(await read(), /^switchmaster_reconnects_total{.*switchmaster_master_name="mymaster".*} 1/m)
process.exit()
