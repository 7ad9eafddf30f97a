import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join, relative } from 'node:path'
import { fileURLToPath } from 'node:url'
import type { KindNamespace } from '../../../../e2e/src/clusters/kind/namespace.js'

const KUSTOMIZE = fileURLToPath(new URL('../../../kustomize/', import.meta.url))

/** Has a folder for a kustomization of one's own, as users have it; `kustomize` is the way from there to the manifests. */
export const inOwnFolder = async (use: (folder: string, kustomize: string) => Promise<void>): Promise<void> => {
  const folder = await mkdtemp(join(tmpdir(), 'switchmaster-kustomization-'))
  try {
    await use(folder, relative(folder, KUSTOMIZE))
  } finally {
    await rm(folder, { recursive: true })
  }
}

/** Waits until all pods are ready, and as they were applied last. */
export const allReady = async (namespace: KindNamespace, prefix = ''): Promise<void> => {
  for (const name of ['sentinel', 'redis'])
    await namespace.rolledOut('StatefulSet', `${prefix}${name}`, { timeoutMs: 300_000 })
}
