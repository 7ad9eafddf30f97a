import { execFile } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { mkdir, readFile, writeFile } from 'node:fs/promises'
import { isIP } from 'node:net'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { findOpenssl } from './local/binary.js'

const run = promisify(execFile)

/** A cluster's certificates, as files for the servers and as text for clients. */
export interface Certificates {
  readonly caFile: string
  readonly certFile: string
  readonly keyFile: string
  readonly ca: string
  readonly cert: string
  readonly key: string
}

/** What a connection is opened with: read each time, because a test may have replaced the files while servers run. */
export const asTheyLie = ({ caFile, certFile, keyFile }: Certificates): Pick<Certificates, 'ca' | 'cert' | 'key'> => ({
  get ca(): string {
    return readFileSync(caFile, 'utf8')
  },
  get cert(): string {
    return readFileSync(certFile, 'utf8')
  },
  get key(): string {
    return readFileSync(keyFile, 'utf8')
  },
})

/** The folder of a cluster in which they are, with the authority that has signed them. */
export const TLS_FOLDER = 'tls'

/** How this machine is called, and the Service whose variables clients find the sentinels by. */
const ALWAYS = ['127.0.0.1', 'localhost', 'redis-sentinel']

const extensions = (hosts: readonly string[]): string => {
  const names = hosts.map((host) => `${isIP(host) ? 'IP' : 'DNS'}:${host}`)
  return `subjectAltName=${names.join(',')}\nextendedKeyUsage=serverAuth,clientAuth\n`
}

const openssl = (...args: readonly string[]) => run(findOpenssl(process.env), args)
const NEW_KEY = ['-newkey', 'rsa:2048', '-nodes']

const makeKey = (folder: string, name: string) => {
  const pair = ['-keyout', join(folder, `${name}.key`), '-out', join(folder, `${name}.csr`)]
  return openssl('req', ...NEW_KEY, ...pair, '-subj', '/CN=redis')
}

const sign = async (folder: string, name: string, hosts: readonly string[]): Promise<void> => {
  const file = (ending: string): string => join(folder, `${name}.${ending}`)
  await writeFile(file('cnf'), extensions(hosts))
  const authority = ['-CA', join(folder, 'ca.crt'), '-CAkey', join(folder, 'ca.key'), '-set_serial', '1']
  const signed = ['-extfile', file('cnf'), '-out', file('crt')]
  await openssl('x509', '-req', '-in', file('csr'), ...authority, '-days', '2', ...signed)
}

/** One more certificate by the authority whose files lie in that folder: `name.crt` and `name.key`, for that host alone. */
export const certify = async (folder: string, name: string, host: string): Promise<void> => {
  await makeKey(folder, name)
  await sign(folder, name, [host])
}

/** Makes a certificate authority nobody else trusts, and one certificate that serves servers and clients alike. */
export const makeCertificates = async (folder: string, ...hosts: readonly string[]): Promise<Certificates> => {
  await mkdir(folder, { recursive: true })
  const file = (name: string): string => join(folder, name)
  const caPair = ['-keyout', file('ca.key'), '-out', file('ca.crt')]
  await Promise.all([
    openssl('req', '-x509', ...NEW_KEY, ...caPair, '-days', '2', '-subj', '/CN=Switchmaster test CA'),
    makeKey(folder, 'node'),
  ])
  await sign(folder, 'node', [...hosts, ...ALWAYS])
  const [caText, certText, keyText] = await Promise.all(
    ['ca.crt', 'node.crt', 'node.key'].map((name) => readFile(file(name), 'utf8')),
  )
  return {
    caFile: file('ca.crt'),
    certFile: file('node.crt'),
    keyFile: file('node.key'),
    ca: caText as string,
    cert: certText as string,
    key: keyText as string,
  }
}

/** Has the authority in that folder sign the certificate of {@link makeCertificates} once more, for so many seconds from now on. */
export const shorten = async (folder: string, seconds: number): Promise<void> => {
  const file = (name: string): string => join(folder, name)
  const time = (at: number): string => new Date(at).toISOString().replaceAll(/[-:T]|\.\d+/g, '')
  const authority = { database: file('index.txt'), new_certs_dir: folder, default_md: 'sha256', policy: 'any' }
  const lines = Object.entries({ ...authority, rand_serial: 'yes', unique_subject: 'no' }).map((pair) => pair.join('='))
  await writeFile(file('index.txt'), '')
  await writeFile(file('ca.cnf'), `[ca]\ndefault_ca=here\n[here]\n${lines.join('\n')}\n[any]\ncommonName=supplied\n`)
  const signer = [
    '-config',
    file('ca.cnf'),
    '-cert',
    file('ca.crt'),
    '-keyfile',
    file('ca.key'),
    '-extfile',
    file('node.cnf'),
  ]
  const times = ['-startdate', time(Date.now() - 3_600_000), '-enddate', time(Date.now() + seconds * 1_000)]
  await openssl('ca', '-batch', '-notext', ...signer, ...times, '-in', file('node.csr'), '-out', file('node.crt'))
}
