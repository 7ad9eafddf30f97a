import { randomBytes } from 'node:crypto'
import { cpSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { tail } from '../../../e2e/src/base/text.js'
import { until } from '../../../e2e/src/base/wait.js'
import type { Certificates } from '../../../e2e/src/clusters/certificates.js'
import type { Cluster } from '../../../e2e/src/clusters/cluster.js'
import { type ClusterView, problemsOf } from '../../../e2e/src/clusters/health.js'
import { freePorts } from '../../../e2e/src/clusters/local/ports.js'
import { observe } from '../../../e2e/src/clusters/observe.js'
import { setTempo, tempoFor } from '../../../e2e/src/clusters/wait-healthy.js'
import { Reaper } from '../../../e2e/src/processes/reaper.js'
import { MESH_HOST, openMesh } from './mesh.js'
import { type Outcome, runScript } from './run-script.js'
import { ScriptedPod } from './scripted-pod.js'
import { unassignedPorts } from './unassigned-ports.js'

/** The kustomization that the pods' scripts are part of. */
export const BASE = fileURLToPath(new URL('../../kustomize/base/', import.meta.url))
export const SCRIPTS = fileURLToPath(new URL('../../../../server/scripts', import.meta.url))
const MASTER = 'mymaster'

/** Milliseconds until a server that is gone is taken for dead. */
export const DOWN_AFTER_MS = 1_000

/** How often the scripts have sentinels ask and tell: core-election.sh, and Redis' own. */
const OWN_TEMPO = ['INFO-PERIOD', 1_000, 'PUBLISH-PERIOD', 2_000] as const

/** What a pod of the cluster has: what the manifests set, with times that suit a test. */
const settings = (more: Readonly<Record<string, string>>): Record<string, string> => ({
  'master-name': MASTER,
  replicas: '3',
  sentinels: '3',
  'down-after-ms': String(DOWN_AFTER_MS),
  'failover-timeout-ms': '4000',
  'cure-after-seconds': '2',
  ...more,
})

/** The variables of the Services. */
const services = (ports: readonly number[]): Record<string, string> =>
  Object.assign(
    {},
    ...[0, 1, 2].map((index) => ({
      [`REDIS_${index}_SERVICE_HOST`]: '127.0.0.1',
      [`REDIS_${index}_SERVICE_PORT`]: String(ports[index]),
      [`REDIS_${index}_SERVICE_PORT_BOARD`]: String(ports[index + 3]),
      [`SENTINEL_${index}_SERVICE_HOST`]: '127.0.0.1',
      [`SENTINEL_${index}_SERVICE_PORT`]: String(ports[index + 6]),
    })),
  )

/** Three redis pods and three sentinel pods, started by the scripts of the manifests and by nothing else. */
export class ScriptedCluster implements AsyncDisposable {
  readonly nodes: readonly ScriptedPod[]
  readonly sentinels: readonly ScriptedPod[]
  /** The mounted ConfigMap. */
  readonly config: string
  /** The mounted Secret. */
  readonly auth: string
  /** The variables of every pod, as Services and manifests give them. */
  readonly #env: Record<string, string>
  readonly #tls: string
  readonly #reaper: Reaper

  private constructor(
    folder: string,
    ports: readonly number[],
    more: Readonly<Record<string, string>>,
    password: string,
    scripts: string,
  ) {
    this.#reaper = new Reaper(folder)
    this.config = join(folder, 'config')
    this.auth = join(folder, 'auth')
    for (const part of [this.config, this.auth]) mkdirSync(part)
    for (const [name, value] of Object.entries(settings(more))) writeFileSync(join(this.config, name), value)
    for (const name of ['defaults.conf', 'sentinel.conf']) {
      cpSync(join(BASE, name), join(this.config, name))
      // Nobody but this machine: there may be no password.
      writeFileSync(join(this.config, name), '\nbind 127.0.0.1\n', { flag: 'a' })
    }
    this.setPassword(password)
    this.#tls = join(folder, 'tls')
    this.#env = { CONFIG_DIR: this.config, AUTH_DIR: this.auth, TLS_DIR: this.#tls, ...services(ports) }
    const pod = (kind: 'redis' | 'sentinel', index: number, port: number | undefined): ScriptedPod => {
      const name = `${kind}-${index}`
      const own = join(folder, name)
      mkdirSync(own)
      return new ScriptedPod({
        name,
        kind,
        port: port ?? 0,
        folder: own,
        scripts,
        env: this.#env,
        reaper: this.#reaper,
      })
    }
    this.nodes = [0, 1, 2].map((index) => pod('redis', index, ports[index]))
    this.sentinels = [0, 1, 2].map((index) => pod('sentinel', index, ports[index + 6]))
  }

  /** Prepares the pods and starts none of them. */
  static async prepare(
    more: Readonly<Record<string, string>> = {},
    password = '',
    scripts = SCRIPTS,
  ): Promise<ScriptedCluster> {
    const folder = mkdtempSync(join(tmpdir(), 'switchmaster-scripts-'))
    const auth = password === '' ? 'none' : 'all'
    return new ScriptedCluster(folder, await unassignedPorts(9), { auth, ...more }, password, scripts)
  }

  /** Changes the Secret, both keys of it: pods see it at once, and those that start from now on have it. */
  setPassword(password: string): void {
    for (const name of ['password', 'sentinel-password']) writeFileSync(join(this.auth, name), password)
  }

  /** Has servers speak TLS from their next start on, with the certificates that are in the Secret then. */
  setCertificates({ caFile, certFile, keyFile }: Certificates): void {
    this.#env.TLS = 'required'
    mkdirSync(this.#tls, { recursive: true })
    for (const [name, file] of Object.entries({ 'ca.crt': caFile, 'tls.crt': certFile, 'tls.key': keyFile })) {
      cpSync(file, join(this.#tls, name))
    }
  }

  /** Gives the Services of the redis pods other ports, for pods that start from now on; returns what undoes it. */
  async moveServices(): Promise<() => void> {
    const before = { ...this.#env }
    const ports = [...(await freePorts('127.0.0.1', 6)), ...this.sentinels.map(({ port }) => port)]
    Object.assign(this.#env, services(ports))
    return () => Object.assign(this.#env, before)
  }

  /** Has pods that start from now on reach each other through the sidecars of a mesh. */
  openMesh(): Promise<AsyncDisposable> {
    for (const name of Object.keys(this.#env)) if (name.endsWith('_SERVICE_HOST')) this.#env[name] = MESH_HOST
    const ports = Object.entries(this.#env).filter(([name]) => /_SERVICE_PORT(_BOARD)?$/.test(name))
    return openMesh(ports.map(([, port]) => Number(port)))
  }

  get pods(): readonly ScriptedPod[] {
    return [...this.nodes, ...this.sentinels]
  }

  /** The variables of a program in this cluster. */
  get env(): Record<string, string> {
    return { REDIS_SENTINELS: this.sentinels.map(({ host, port }) => `${host}:${port}`).join(',') }
  }

  /** Runs a script of a component as a Job with this volume; resolves with its exit code and its output. */
  async job(script: string, volume: string, env: Readonly<Record<string, string>> = {}): Promise<Outcome> {
    const run = mkdtempSync(join(volume, 'run-'))
    const podName = `redis-job-${randomBytes(3).toString('hex')}`
    const more = { ...this.#env, ...env, POD_NAME: podName, RUN_DIR: run, BACKUP_DIR: volume }
    try {
      return await runScript(join(BASE, '../components', script), [], { SCRIPTS, ...more })
    } finally {
      rmSync(run, { recursive: true, force: true })
    }
  }

  /** Waits until nothing is wrong, and every replica may be promoted; returns the master. */
  async healthy(timeoutMs = 40_000): Promise<ScriptedPod> {
    let problems: readonly string[] = []
    const ask: Cluster['command'] = (node, name, ...args) => (node as ScriptedPod).ask(name, ...args)
    const inHurry = async (view: ClusterView): Promise<void> => setTempo(ask, this.sentinels, tempoFor(view))
    await until(
      async () => {
        const view = await observe(ask, this.pods, MASTER)
        problems = [...problemsOf(view), ...(await this.#unpromotable(ask))]
        if (problems.length === 0) return true
        await inHurry(view)
        return undefined
      },
      {
        timeoutMs,
        everyMs: 100,
        what: 'the scripts to have made a healthy cluster',
        explain: () => this.#tell(problems),
      },
    )
    // Redis 6.2 has no SENTINEL DEBUG, so its periods were never changed.
    for (const sentinel of this.sentinels)
      if (!(await sentinel.info('redis_version'))?.startsWith('6.'))
        await sentinel.ask('SENTINEL', 'DEBUG', ...OWN_TEMPO)
    return this.master()
  }

  /** Seconds are what pods count in: peers as young as the master's absence is long are taken to have restarted as well. */
  async someSecondsOld(): Promise<void> {
    const youngest = async () => Math.min(...(await Promise.all(this.nodes.map((node) => node.uptime()))))
    await until(async () => (await youngest()) >= 4 || undefined, {
      timeoutMs: 10_000,
      what: 'the pods to be some seconds old',
    })
  }

  /** Who says that it is master; there has to be one and no more. */
  async master(): Promise<ScriptedPod> {
    const roles = await Promise.all(
      this.nodes.map(async (node) => ((await node.askAfterFailover('ROLE')) as [string])[0]),
    )
    const [master, ...more] = this.nodes.filter((_, index) => roles[index] === 'master')
    if (!master || more.length > 0) throw new Error(`roles: ${roles.join(', ')}`)
    return master
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await Promise.all(this.pods.map((pod) => pod.kill()))
    await this.#reaper.close()
  }

  /** By each sentinel, because any of them may be the one that is asked for a failover. */
  async #unpromotable(ask: Cluster['command']): Promise<string[]> {
    const asked = this.sentinels.map(async (sentinel) => {
      const replicas = (await ask(sentinel, 'SENTINEL', 'REPLICAS', MASTER)) as string[][]
      return replicas
        .filter((replica) => replica[replica.indexOf('slave-priority') + 1] !== '100')
        .map((replica) => `${replica[1]} may not be promoted yet, says ${sentinel.name}`)
    })
    return (await Promise.all(asked)).flat()
  }

  #tell(problems: readonly string[]): string {
    const logs = this.pods.map((pod) => `${pod.name} (${pod.state}):\n${tail(pod.output(), 12)}`)
    return [...problems, ...logs].join('\n')
  }
}
