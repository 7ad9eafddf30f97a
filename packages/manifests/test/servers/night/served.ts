import { spawn, spawnSync } from 'node:child_process'
import { freePorts } from '../../../../e2e/src/clusters/local/ports.js'

/** The first of these programs that is installed. */
export const findProgram = (...names: string[]): string | undefined =>
  names.find((name) => spawnSync(name, ['--version']).status === 0)

/** As its makers call it, and as Debian does. */
export const EXPORTER = findProgram('redis_exporter', 'prometheus-redis-exporter')

/** A program that serves pages, some time after it was started, until it is disposed of. */
export interface Served extends AsyncDisposable {
  /** `127.0.0.1:9121` */
  readonly address: string
  /** What it answers; an error where that is one. */
  text(path: string): Promise<string>
  /** What it has written to its standard error. */
  log(): string
}

/** Starts a program that listens where `--web.listen-address` says. */
export const serve = (
  program: string,
  port: number,
  args: readonly string[],
  env: Readonly<Record<string, string>> = {},
): Served => {
  const address = `127.0.0.1:${port}`
  const child = spawn(program, [`--web.listen-address=${address}`, ...args], {
    env: { PATH: process.env.PATH, ...env },
    stdio: ['ignore', 'ignore', 'pipe'],
  })
  let log = ''
  child.stderr.on('data', (chunk) => {
    log += chunk
  })
  const gone = new Promise<void>((resolve) => child.once('close', () => resolve()))
  return {
    address,
    log: () => log,
    async text(path) {
      const answer = await fetch(`http://${address}${path}`)
      const body = await answer.text()
      if (!answer.ok) throw new Error(`${path}: ${answer.status} ${body}`)
      return body
    },
    [Symbol.asyncDispose]() {
      child.kill()
      return gone
    },
  }
}

/** An exporter for each of these servers, which have no password. */
export const startExporters = async <Server extends { readonly host?: string; readonly port: number }>(
  exporter: string,
  servers: readonly Server[],
): Promise<AsyncDisposable & { readonly served: readonly Served[] }> => {
  const ports = await freePorts('127.0.0.1', servers.length)
  const served = servers.map((server, index) =>
    serve(exporter, ports[index] ?? 0, [], {
      REDIS_ADDR: `redis://${server.host ?? '127.0.0.1'}:${server.port}`,
    }),
  )
  return {
    served,
    async [Symbol.asyncDispose]() {
      await Promise.all(served.map((one) => one[Symbol.asyncDispose]()))
    },
  }
}
