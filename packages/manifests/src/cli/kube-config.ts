import { delimiter, dirname } from 'node:path'
import type { KubeConfig } from '@kubernetes/client-node'
import { ManifestsError, messageOf } from '../errors.js'
import { readText } from './text-file.js'

/** The kubeconfig that the flags mean. */
export const loadKubeConfig = async (file: string | undefined, context: string | undefined): Promise<KubeConfig> => {
  const { KubeConfig } = await import('@kubernetes/client-node')
  // The library would report another encoding as a YAML error.
  class TextConfig extends KubeConfig {
    override loadFromFile(path: string): void {
      this.loadFromString(readText(path))
      this.makePathsAbsolute(dirname(path))
    }
  }
  const kubeConfig = new TextConfig()
  const [first, ...others] =
    file === undefined ? (process.env.KUBECONFIG ?? '').split(delimiter).filter(Boolean) : [file]
  try {
    if (first === undefined) kubeConfig.loadFromDefault()
    else kubeConfig.loadFromFile(first)
    for (const path of others) {
      const other = new TextConfig()
      other.loadFromFile(path)
      kubeConfig.mergeConfig(other)
    }
  } catch (error) {
    // Below its first line, a YAML error quotes the file, which holds tokens and keys.
    const [reason] = messageOf(error).split('\n')
    throw new ManifestsError('CLUSTER_UNREACHABLE', `The kubeconfig cannot be read: ${reason}`)
  }
  // What the library makes up where it finds nothing: a server without TLS on this machine.
  if (file === undefined && kubeConfig.getCurrentCluster()?.server === 'http://localhost:8080')
    throw new ManifestsError(
      'CLUSTER_UNREACHABLE',
      'There is no kubeconfig: KUBECONFIG is not set, and ~/.kube/config does not exist. Specify the file with --kubeconfig.',
    )
  if (context === undefined) return kubeConfig
  const known = kubeConfig.getContexts().map(({ name }) => name)
  if (!known.includes(context))
    throw new ManifestsError(
      'CLUSTER_UNREACHABLE',
      `There is no context ${context}: the contexts are ${known.join(', ')}.`,
    )
  kubeConfig.setCurrentContext(context)
  return kubeConfig
}
