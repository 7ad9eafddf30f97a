/** The version in `engines` of the package. */
export const NEEDED = '26'

/** Why this Node.js cannot run the command, or undefined if it can. `version` is as in `process.versions.node`. */
export const nodeTooOld = (version: string): string | undefined =>
  version.localeCompare(NEEDED, 'en', { numeric: true }) < 0
    ? `Node.js ${NEEDED} or later is required, but this is ${version}.`
    : undefined
