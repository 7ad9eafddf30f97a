import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { root } from './setup/paths.mjs'

const SOURCE = 'server/redis.conf'

/** These files take some of their settings from that file. */
export const DERIVED_CONFS = [
  'packages/manifests/kustomize/base/defaults.conf',
  'packages/manifests/kustomize/components/cache/defaults.conf',
].map((file) => join(root, file))

/** A section runs from its heading to the next empty line. */
const SECTION = /^# --- (.+) ---\n(?:.+\n)*/gm

/**
 * Replaces each section of a configuration with that of the shipped redis.conf.
 * @param {string} text
 * @returns {string}
 */
export const withSharedSettings = (text) => {
  const sections = [...readFileSync(join(root, SOURCE), 'utf8').matchAll(SECTION)]
  return text.replace(SECTION, (_, heading) => {
    const section = sections.find((one) => one[1] === heading)
    if (!section) throw new Error(`${SOURCE} has no section "${heading}".`)
    return section[0]
  })
}
