/** What `engines` of the package says. */
export const NEEDED = 26

/**
 * Why this Node cannot run the command, or undefined when it can. `version` as in `process.versions.node`. The command
 * `switchmaster` has the same: neither package needs the other, and this is asked before anything else is loaded.
 */
export const nodeTooOld = (version: string): string | undefined =>
  Number.parseInt(version, 10) < NEEDED ? `Node.js ${NEEDED} or later is required, but this is ${version}.` : undefined
