import { readFileSync } from 'node:fs'

/** Runs before a package is published: one that names no repository was not meant to be. */
if (!JSON.parse(readFileSync('package.json', 'utf8')).repository) {
  console.error(
    'Publish with `npm run release` in the `release` workflow, which records the provenance of the package.',
  )
  process.exit(1)
}
