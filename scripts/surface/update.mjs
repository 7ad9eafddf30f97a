// Adds new public names to the snapshots. Dropping a name needs a flag, so that an update cannot hide a breaking change.
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { root } from '../setup/paths.mjs'
import { PACKAGES, readSnapshot, removedFrom, snapshotFile, surfaceOf } from './surface.mjs'

const args = process.argv.slice(2)
if (args.some((arg) => arg !== '--allow-removals')) {
  console.error('Usage: npm run surface [-- --allow-removals]')
  process.exit(2)
}

for (const name of PACKAGES) {
  const folder = join(root, 'packages', name)
  const removed = args.length > 0 ? [] : await removedFrom(folder, readSnapshot(name))
  if (removed.length > 0) {
    console.error(`@switchmaster/${name} no longer has:\n  ${removed.join('\n  ')}`)
    console.error('Restore them as deprecated aliases. If they were never public, run with -- --allow-removals.')
    process.exitCode = 1
    continue
  }
  // A variable stays public even if the manual stops naming it.
  const kept = args.length > 0 ? [] : readSnapshot(name).filter((line) => line.startsWith('variable '))
  const lines = [...new Set([...kept, ...(await surfaceOf(folder))])].sort()
  writeFileSync(snapshotFile(name), `${lines.join('\n')}\n`)
  console.log(`scripts/surface/${name}.txt: ${lines.length} lines`)
}
