import { existsSync, readFileSync } from 'node:fs'
import { chmod, copyFile, mkdir, readdir } from 'node:fs/promises'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'

export const HOOK = 'failover-hook.sh'
export const LISTENER = 'hook-listener.sh'
export const SUPERVISOR = 'supervise.sh'

/** The value in the shipped sentinel.conf. */
export const SHIPPED_DOWN_AFTER_MS = 2500

const PACKAGE = fileURLToPath(new URL('../../..', import.meta.url))
const SERVER = join(PACKAGE, '../../server')

/** Packing the harness copies the scripts and the shipped conf files to this folder. */
export const PACKED_SCRIPTS: string = join(PACKAGE, 'dist/server-scripts')

const isCheckout = (): boolean => existsSync(join(PACKAGE, 'src'))

/** The folder of the shipped scripts. A checkout uses the originals, so that an edit needs no build. */
export const shippedScripts = (): string => (isCheckout() ? join(SERVER, 'scripts') : PACKED_SCRIPTS)

export const shippedConfFile = (name: 'redis.conf' | 'sentinel.conf' = 'redis.conf'): string =>
  join(isCheckout() ? SERVER : PACKED_SCRIPTS, name)

const directivesIn = (file: string, line: RegExp): Record<string, string> =>
  Object.fromEntries([...readFileSync(file, 'utf8').matchAll(line)].map(([, name, value]) => [name, value]))

/** The directives of the shipped redis.conf. Of a repeated one, the last counts. */
export const shippedConfig = (file: string = shippedConfFile()): Record<string, string> =>
  directivesIn(file, /^([a-z-]+) (.*)/gm)

/** What the shipped sentinel.conf sets for its master, such as `{ 'parallel-syncs': '10' }`. */
export const shippedMonitorConfig = (): Record<string, string> =>
  directivesIn(shippedConfFile('sentinel.conf'), /^sentinel ([a-z-]+) mymaster (.*)/gm)

/** The folder with a cluster's own copy of the scripts. */
export const scriptsIn = (clusterFolder: string): string => join(clusterFolder, 'scripts')

const isPortable = (name: string): boolean =>
  [HOOK, LISTENER, 'host.sh', 'users.sh', 'users.txt'].includes(name) || /^(core|supervise).*\.sh$/.test(name)

/** Copies the scripts that need no Kubernetes. It makes them executable, because a package does not keep file modes. */
export const copyScripts = async (from: string, to: string): Promise<void> => {
  await mkdir(to, { recursive: true })
  for (const name of (await readdir(from)).filter(isPortable)) {
    await copyFile(join(from, name), join(to, name))
    await chmod(join(to, name), 0o755)
  }
}
