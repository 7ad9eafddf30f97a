import { mkdtempSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { until } from '../../../../e2e/src/base/wait.js'
import type { Cluster, NodeKind } from '../../../../e2e/src/clusters/cluster.js'
import { EventLog } from '../../../../e2e/src/clusters/events.js'
import { problemsOf } from '../../../../e2e/src/clusters/health.js'
import type { LinkOptions } from '../../../../e2e/src/clusters/link.js'
import { findRedisServer } from '../../../../e2e/src/clusters/local/binary.js'
import type { Address } from '../../../../e2e/src/clusters/local/config.js'
import { Addresses } from '../../../../e2e/src/clusters/local/network/addresses.js'
import { freePorts } from '../../../../e2e/src/clusters/local/ports.js'
import { ServerProcess } from '../../../../e2e/src/clusters/local/server-process.js'
import { SUPERVISOR, shippedScripts } from '../../../../e2e/src/clusters/local/server-scripts.js'
import { masterReports, observe } from '../../../../e2e/src/clusters/observe.js'
import { setTempo, tempoFor } from '../../../../e2e/src/clusters/wait-healthy.js'
import { Reaper } from '../../../../e2e/src/processes/reaper.js'

export const MASTER_NAME = 'mymaster'
export const START_TIMEOUT_MS = 60_000

export interface ServerSpec {
  readonly name: string
  readonly kind: NodeKind
  /** Servers with the same number share a loopback address. */
  readonly host: number
  /** The test's own credentials for this server. */
  readonly login: Pick<LinkOptions, 'password'> & { readonly username?: string }
  readonly config: string
  /** With these variables, the shipped supervisor runs the server. */
  readonly supervisorEnv?: NodeJS.ProcessEnv | undefined
  /** The path of the hook's listener, if that starts the sentinel. */
  readonly listener?: string | undefined
}

export const formatAddress = ({ host, port }: Address): string => `${host}:${port}`

/** The lines that put a server at its address. Without the announcement, its peers would see it at 127.0.0.1. */
export const placement = (kind: NodeKind, { host, port }: Address): string =>
  `bind ${host}\nport ${port}\n${kind === 'sentinel' ? 'sentinel ' : 'replica-'}announce-ip ${host}\n`

/** Servers that each have their own configuration file and host, which `startLocal` does not offer. */
export class Servers implements AsyncDisposable {
  readonly folder: string = mkdtempSync(join(tmpdir(), 'switchmaster-'))
  readonly all: ServerProcess[] = []
  readonly #reaper = new Reaper(this.folder)
  readonly #events = new EventLog()
  // With its own addresses, a cluster cannot meet another one on the port of a killed server.
  readonly #addresses = new Addresses()
  readonly #reserved = new Map<string, Address>()
  readonly #ask: Cluster['command'] = (server, name, ...args) => this.named(server.name).ask(name, ...args)

  get sentinels(): ServerProcess[] {
    return this.all.filter(({ kind }) => kind === 'sentinel')
  }

  named(name: string): ServerProcess {
    const server = this.all.find((one) => one.name === name)
    if (!server) throw new Error(`There is no server ${name}.`)
    return server
  }

  /** Chooses a server's address, which a supervisor may need before that server has started. */
  async reserve(name: string, index: number): Promise<Address> {
    const host = this.#addresses.of('server', index)
    const taken = [...this.#reserved.values()].filter((other) => other.host === host).map(({ port }) => port)
    const port = (await freePorts(host, taken.length + 1)).find((free) => !taken.includes(free)) as number
    this.#reserved.set(name, { host, port })
    return { host, port }
  }

  /** Start one server at a time, so that two on one host cannot be given the same port. */
  async start({ name, kind, host: index, login, config, supervisorEnv, listener }: ServerSpec): Promise<ServerProcess> {
    const { host, port } = this.#reserved.get(name) ?? (await this.reserve(name, index))
    const redisServer = findRedisServer(undefined, process.env)
    const server = new ServerProcess({
      name,
      kind,
      host,
      port,
      folder: join(this.folder, name),
      config: `${config}\n${placement(kind, { host, port })}`,
      redisServer,
      ...(supervisorEnv && {
        supervisor: join(shippedScripts(), SUPERVISOR),
        hasScripts: true,
        env: {
          ...supervisorEnv,
          SWITCHMASTER_ADDRESS: `${host}:${port}`,
          SWITCHMASTER_SERVER: redisServer,
          TMPDIR: this.folder,
        },
      }),
      ...(listener && { listener, hasScripts: true }),
      link: { host, port, ...login },
      reaper: this.#reaper,
      events: this.#events,
    })
    this.all.push(server)
    await server.launch(START_TIMEOUT_MS)
    return server
  }

  /** Waits until there is one master, and every server knows the others. */
  async formed(): Promise<void> {
    let problems: readonly string[] = []
    const look = async (): Promise<true | undefined> => {
      const view = await observe(this.#ask, this.all, MASTER_NAME)
      problems = problemsOf(view)
      await setTempo(this.#ask, this.sentinels, problems.length === 0 ? 'normal' : tempoFor(view))
      return problems.length === 0 || undefined
    }
    const explain = (): string => problems.join('\n')
    await until(look, { timeoutMs: START_TIMEOUT_MS, everyMs: 100, what: 'the cluster to form', explain })
  }

  /** The master in the newest configuration that a running sentinel has. */
  async master(): Promise<ServerProcess | undefined> {
    const reports = await masterReports(this.#ask, this.sentinels, MASTER_NAME)
    const [newest] = reports.toSorted((one, other) => other.epoch - one.epoch)
    return newest && this.all.find((server) => formatAddress(server) === formatAddress(newest))
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await Promise.all(this.all.map((server) => server.close()))
    await this.#reaper.close()
  }
}
