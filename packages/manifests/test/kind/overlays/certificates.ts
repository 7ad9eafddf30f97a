import { mkdtemp, readFile, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { makeCertificates, shorten } from '../../../../e2e/src/clusters/certificates.js'
import type { PemTexts } from '../../../../e2e/src/clusters/kind/access.js'
import type { KindOptions } from '../../../../e2e/src/kind.js'

const inFolder = async <T>(use: (folder: string) => Promise<T>): Promise<T> => {
  const folder = await mkdtemp(join(tmpdir(), 'switchmaster-kind-tls-'))
  try {
    return await use(folder)
  } finally {
    await rm(folder, { recursive: true })
  }
}

/** With the names that the settings page asks for, in a Kubernetes whose names end like this. */
export const certificatesIn =
  (domain: string): NonNullable<KindOptions['certificatesFor']> =>
  (namespace) =>
    inFolder((folder) => makeCertificates(folder, `*.${namespace}.svc.${domain}`))

/** What a cluster shows in the course of its life. */
export interface Succession {
  readonly first: PemTexts
  /** Of another authority. */
  readonly other: PemTexts
  /** The same, signed once more. */
  readonly renewed: PemTexts
  /** Both authorities. */
  readonly both: string
}

const VALID_S = 86_400

export const successionIn = (namespace: string): Promise<Succession> =>
  inFolder(async (folder) => {
    const make = (name: string) => makeCertificates(join(folder, name), `*.${namespace}.svc.cluster.local`)
    const [first, other] = await Promise.all([make('first'), make('other')])
    await shorten(join(folder, 'other'), VALID_S)
    const renewed = { ...other, cert: await readFile(other.certFile, 'utf8') }
    return { first, other, renewed, both: first.ca + other.ca }
  })

/** A certificate that expires in so many seconds, and the same one for days. */
export const expiringIn = (namespace: string, seconds: number): Promise<Record<'short' | 'long', PemTexts>> =>
  inFolder(async (folder) => {
    const long = await makeCertificates(folder, `*.${namespace}.svc.cluster.local`)
    await shorten(folder, seconds)
    return { long, short: { ...long, cert: await readFile(long.certFile, 'utf8') } }
  })
