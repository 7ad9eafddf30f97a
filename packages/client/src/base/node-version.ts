// The entry points load this file first, so it uses nothing that Node.js 12 lacks.

/** What `engines` of the package says. */
export const NEEDED = 26

/** Why this Node cannot run the package, or undefined when it can. `version` as in `process.versions.node`. */
export const nodeTooOld = (version: string): string | undefined =>
  Number.parseInt(version, 10) < NEEDED ? `Node.js ${NEEDED} or later is required, but this is ${version}.` : undefined

/** Throws on an unsupported Node.js. Bun and Deno report a version of Node.js that says little about their features. */
export const checkNode = (): void => {
  const { node, bun, deno } = process.versions
  const reason = bun || deno ? undefined : nodeTooOld(node)
  if (reason) throw new Error(`@switchmaster/client: ${reason}`)
}
