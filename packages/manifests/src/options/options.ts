import type { Patch } from '../kustomize/kustomization.js'

/**
 * Describes a cluster. All options are optional; without any, the base manifests are rendered unchanged.
 *
 * @example
 * ```ts
 * const options: RenderOptions = { overlays: ['tls'], namespace: 'shop', replicas: 5, storageSize: '20Gi' }
 * ```
 */
export interface RenderOptions {
  /** Renders the classic walkthrough, which accepts only `namespace` and `image`. Default: false. */
  readonly classic?: boolean | undefined
  /** Overlay names, such as `tls` or `valkey`, in any order. Default: none. */
  readonly overlays?: readonly string[] | undefined
  /**
   * The namespace of every object. Default: none for `render`, and the kubeconfig context's for `apply` and `remove`.
   */
  readonly namespace?: string | undefined
  /**
   * A name that lets several clusters share a namespace. It prefixes every object name (`orders` gives the Service
   * `orders-redis-sentinel`) and adds the label `app.kubernetes.io/instance` to every selector. Default: none.
   */
  readonly name?: string | undefined
  /** The number of Redis pods, including the master, from 1 to 10. Default: 3. */
  readonly replicas?: number | undefined
  /** The number of sentinel pods, an odd number from 3 to 99. Default: 3. */
  readonly sentinels?: number | undefined
  /** The image of the Redis and sentinel containers, with a version tag or a digest. Default: the manifests'. */
  readonly image?: string | undefined
  /** The master name in Sentinel. Default: `mymaster`. */
  readonly masterName?: string | undefined
  /** How long a master may be unresponsive before a sentinel marks it down, from 500 to 300,000. Default: 2500. */
  readonly downAfterMs?: number | undefined
  /** Sentinel's `failover-timeout`, from 1000 to 3,600,000. Default: 10000. */
  readonly failoverTimeoutMs?: number | undefined
  /** Whether the sentinels run the failover hook. Default: true. */
  readonly failoverHook?: boolean | undefined
  /**
   * Additional lines for the redis.conf of every Redis pod, such as `maxmemory-policy allkeys-lru`. Settings that
   * would break failover or the pod scripts are refused, and `apply` also refuses sizes that do not fit the memory
   * limit. Default: none.
   */
  readonly redisConf?: string | undefined
  /** Disables authentication. Default: false, except with the `kind` overlay. */
  readonly noPassword?: boolean | undefined
  /**
   * The administrator's password for Redis. Default: the one in the Secret `redis-auth`, which `apply` generates for a new cluster. Pods
   * wait until that Secret exists.
   */
  readonly password?: string | undefined
  /** The administrator's password for the sentinels. It needs `password`, which is its default. */
  readonly sentinelPassword?: string | undefined
  /** The password of `program`, the applications' user on Redis. It needs `password`. Default: a hash of that. */
  readonly programPassword?: string | undefined
  /**
   * The password of `listener`, the applications' user on the sentinels. It needs `password`. Default: a hash of the
   * sentinels' password.
   */
  readonly listenerPassword?: string | undefined
  /**
   * The name of an existing Secret with the keys `password` and `sentinel-password`, to use instead of `redis-auth`.
   * The keys `program-password` and `listener-password` create the applications' users. `apply` checks the Secret.
   */
  readonly secret?: string | undefined
  /** The size of each Redis volume, such as `10Gi`. Default: the manifests'. */
  readonly storageSize?: string | undefined
  /** The StorageClass of every volume. Default: the Kubernetes cluster's default class. */
  readonly storageClass?: string | undefined
  /** Additional labels for every object. Default: none. */
  readonly labels?: Readonly<Record<string, string>> | undefined
  /** Kustomize patches, applied after the patches that the other options generate. Default: none. */
  readonly patches?: readonly Patch[] | undefined
}
