import type { V1Secret } from '@kubernetes/client-node'
import { until } from '../../../../e2e/src/base/wait.js'
import type { KindNamespace } from '../../../../e2e/src/clusters/kind/namespace.js'

/** As the component backup-s3 has it, so that the nodes need one image and no more. */
const IMAGE = 'rclone/rclone:1.75'
const USER = 'backup-user'
const SECRET = 'not-a-secret'
const LABELS = { app: 's3' }

const POD = {
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name: 's3', labels: LABELS },
  spec: {
    securityContext: { runAsNonRoot: true, runAsUser: 1000, seccompProfile: { type: 'RuntimeDefault' } },
    containers: [
      {
        name: 's3',
        image: IMAGE,
        imagePullPolicy: 'IfNotPresent',
        command: [
          'sh',
          '-c',
          `mkdir -p /tmp/buckets/backups && exec rclone serve s3 --addr :8080 --auth-key ${USER},${SECRET} /tmp/buckets`,
        ],
        env: [{ name: 'RCLONE_CONFIG', value: '/dev/null' }],
        ports: [{ containerPort: 8080 }],
        readinessProbe: { tcpSocket: { port: 8080 }, periodSeconds: 1 },
        securityContext: { allowPrivilegeEscalation: false, capabilities: { drop: ['ALL'] } },
      },
    ],
  },
}

const SERVICE = {
  apiVersion: 'v1',
  kind: 'Service',
  metadata: { name: 's3' },
  spec: { selector: LABELS, ports: [{ port: 8080 }] },
}

/**
 * Starts a server with the bucket `backups`, and returns the Secret by which clusters of any namespace find it; undefined
 * where no node has the image, or can pull it.
 */
export const startS3 = async (namespace: KindNamespace): Promise<V1Secret | undefined> => {
  await namespace.apply(POD, SERVICE)
  const isThere = async (): Promise<boolean | undefined> => {
    const [status] = (await namespace.pod('s3'))?.status?.containerStatuses ?? []
    if (/^(ErrImagePull|ImagePullBackOff)$/.test(status?.state?.waiting?.reason ?? '')) return false
    return status?.ready || undefined
  }
  if (!(await until(isThere, { timeoutMs: 120_000, what: 'an S3 server' }))) return undefined
  return {
    apiVersion: 'v1',
    kind: 'Secret',
    metadata: { name: 'redis-backup-s3' },
    stringData: {
      BUCKET: 'backups/shop',
      RCLONE_CONFIG_S3_ENDPOINT: `http://s3.${namespace.name}:8080`,
      RCLONE_CONFIG_S3_ACCESS_KEY_ID: USER,
      RCLONE_CONFIG_S3_SECRET_ACCESS_KEY: SECRET,
    },
  }
}
