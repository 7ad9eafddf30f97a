import { readdirSync } from 'node:fs'
import { join } from 'node:path'
import { install } from './install.mjs'
import { root } from './paths.mjs'

const MANIFESTS = ['pnpm-lock.yaml', 'pnpm-workspace.yaml', 'package.json']

/** Installs the dependencies of the packages. */
export function setUpWorkspace(env) {
  const packages = readdirSync(join(root, 'packages')).sort()
  const files = [...MANIFESTS, 'scripts/package.json', ...packages.map((name) => `packages/${name}/package.json`)]
  install({ folder: root, what: 'the workspace', files, env })
  return env
}

/** Installs the packages that the client is tried with: a workspace of their own, so that the other stays small. */
export function setUpNeighbours(env) {
  install({ folder: join(root, 'neighbours'), what: "the client's neighbours", files: MANIFESTS, env })
  return env
}

/** Installs what makes the site, apart from the workspace as well. */
export function setUpSite(env) {
  install({ folder: join(root, 'docs'), what: 'the site', files: MANIFESTS, env })
  return env
}
