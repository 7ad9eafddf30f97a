import { execFile } from 'node:child_process'
import { promisify } from 'node:util'
import { findRedisServer } from '@switchmaster/e2e/internal'
import { type Machine, thisMachine } from '../machine.js'
import { versions } from './setup/clients.js'

/** The machine and the versions, which are stored with the results. */
export interface Environment extends Machine {
  readonly redis: string
  readonly node: string
  readonly clients: Readonly<Record<string, string>>
}

export const readEnvironment = async (): Promise<Environment> => {
  const { stdout } = await promisify(execFile)(findRedisServer(undefined, process.env), ['--version'])
  return {
    redis: /v=(\S+)/.exec(stdout)?.[1] ?? stdout.trim(),
    node: process.versions.node,
    clients: versions(),
    ...thisMachine(),
  }
}
