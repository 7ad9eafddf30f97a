import { HttpMethod, type KubeConfig, KubernetesObjectApi, PatchStrategy } from '@kubernetes/client-node'
import { messageOf } from '../errors.js'
import { statusCode } from './retry.js'

const hasTwoVolumeTypes = (error: unknown): boolean =>
  statusCode(error) === 422 && messageOf(error).includes('may not specify more than 1 volume type')

/** A replacer for JSON.stringify that makes a strategic merge drop every other source of each volume, as kubectl's does. */
const withOneSource = (key: string, value: unknown): unknown =>
  key === 'volumes' && Array.isArray(value)
    ? value.map((volume) => ({ ...volume, $retainKeys: Object.keys(volume) }))
    : value

/**
 * Applies objects as they are. The library's own `patch` runs them through its models, which know the field `from` of
 * a NetworkPolicy under another name and leave out what they do not know: a policy would let everybody in.
 */
export class ObjectApi extends KubernetesObjectApi {
  /** An API for the kubeconfig's current context. */
  static forConfig(kubeConfig: KubeConfig): ObjectApi {
    const api = kubeConfig.makeApiClient(ObjectApi)
    api.setDefaultNamespace(kubeConfig)
    return api
  }

  /** Server-side apply; takes over fields that others have set. */
  async apply(object: ApplicableObject, fieldManager: string, dryRun: boolean): Promise<void> {
    const path = await this.specUriPath(object, 'patch')
    const send = async (strategy: PatchStrategy, body: string): Promise<void> => {
      const request = this.configuration.baseServer.makeRequestContext(path, HttpMethod.PATCH)
      request.setHeaderParam('Accept', 'application/json')
      request.setHeaderParam('Content-Type', strategy)
      request.setQueryParam('fieldManager', fieldManager)
      if (strategy === PatchStrategy.ServerSideApply) request.setQueryParam('force', 'true')
      if (dryRun) request.setQueryParam('dryRun', 'All')
      request.setBody(body)
      await this.requestPromise(request)
    }
    try {
      await send(PatchStrategy.ServerSideApply, JSON.stringify(object))
    } catch (error) {
      if (!hasTwoVolumeTypes(error)) throw error
      // Server-side apply never removes another manager's field, so it cannot change the type of a volume that kubectl has set.
      await send(PatchStrategy.StrategicMergePatch, JSON.stringify(object, withOneSource))
      if (!dryRun) await send(PatchStrategy.ServerSideApply, JSON.stringify(object))
    }
  }
}

/** What can be applied: the API server looks at the rest. */
export interface ApplicableObject {
  readonly apiVersion: string
  readonly kind: string
  readonly metadata: { readonly name: string; readonly namespace?: string }
}
