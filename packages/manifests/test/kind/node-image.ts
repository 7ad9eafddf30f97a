import { inject } from 'vitest'
import { output, run } from '../../../e2e/src/clusters/kind/run-tool.js'

export const NODE_IMAGE = 'node:26-slim'

/** Loads the image of Node.js into the nodes if this machine has it, because they may have no registry to pull from. */
export const loadNodeImage = async (): Promise<void> => {
  if ((await run('docker', ['image', 'inspect', NODE_IMAGE])).code !== 0) return
  await output('kind', ['load', 'docker-image', NODE_IMAGE, '--name', inject('kindCluster')], { timeoutMs: 300_000 })
}
