import { X509Certificate } from 'node:crypto'
import { mkdtemp, rename, symlink, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import type { TLSSocket } from 'node:tls'
import type { Redis } from '@switchmaster/client'
import { vi } from 'vitest'
import type { LocalCluster } from '../../../../e2e/src/index.js'

export interface Secret {
  readonly ca: string
  readonly cert: string
  readonly key: string
}

/** All files in `folder` change at once, as those of a mounted Secret do: a link takes the place of another. */
export const mount = async (folder: string, { ca, cert, key }: Secret): Promise<void> => {
  const version = await mkdtemp(join(folder, 'version-'))
  for (const [name, text] of Object.entries({ ca, cert, key })) await writeFile(join(version, name), text)
  await symlink(version, join(folder, 'new'))
  await rename(join(folder, 'new'), join(folder, 'data'))
}

/** Has clients read what is mounted there. Gives what the cluster has begun with. */
export const readFrom = (folder: string, { env, sentinelList }: LocalCluster): Secret => {
  vi.stubEnv('REDIS_SENTINELS', sentinelList)
  for (const name of ['ca', 'cert', 'key'])
    vi.stubEnv(`REDIS_TLS_${name.toUpperCase()}_FILE`, join(folder, 'data', name))
  const { REDIS_TLS_CA: ca = '', REDIS_TLS_CERT: cert = '', REDIS_TLS_KEY: key = '' } = env
  return { ca, cert, key }
}

export const fingerprintOf = ({ cert }: Pick<Secret, 'cert'>): string => new X509Certificate(cert).fingerprint256

/** The certificates that a client and its server have shown each other. */
export const shownBy = ({ stream }: Redis): ReadonlyArray<string | undefined> => {
  const socket = stream as TLSSocket
  return [socket.getX509Certificate(), socket.getPeerX509Certificate()].map((shown) => shown?.fingerprint256)
}
