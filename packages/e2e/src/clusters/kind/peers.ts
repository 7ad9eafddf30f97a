import { createRequire } from 'node:module'
import { HarnessError } from '../../base/errors.js'

const require = createRequire(import.meta.url)

/** Replaces "module not found" with an error that names the optional peer dependencies. Other errors pass through. */
const explainMissingPeer = (error: unknown): unknown => {
  const code = error instanceof Error && 'code' in error ? error.code : undefined
  if (code !== 'MODULE_NOT_FOUND' && code !== 'ERR_MODULE_NOT_FOUND') return error
  return new HarnessError(
    'KIND_UNAVAILABLE',
    [
      'The Kubernetes driver needs the optional peer dependencies @kubernetes/client-node and @switchmaster/manifests.',
      'Run `npm run pack` in a clone of Switchmaster, and then in your project:',
      '  npm install --save-dev "./vendor/$(mkdir -p vendor && npm pack --loglevel error --pack-destination vendor /path/to/switchmaster/tarballs/*-manifests-*.tgz)" @kubernetes/client-node@2',
    ].join('\n'),
    error,
  )
}

/** Loads the Kubernetes client on first use, so that the main entry point neither needs it nor waits for it. */
export const kubernetesClient = (): typeof import('@kubernetes/client-node') => {
  try {
    return require('@kubernetes/client-node')
  } catch (error) {
    throw explainMissingPeer(error)
  }
}

/** Loads both peers and returns the manifests package. Callers use it first, so that a missing peer leaves nothing to clean up. */
export const loadKindPeers = async (): Promise<typeof import('@switchmaster/manifests')> => {
  kubernetesClient()
  return import('@switchmaster/manifests').catch((error: unknown) => {
    throw explainMissingPeer(error)
  })
}
