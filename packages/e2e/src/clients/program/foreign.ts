import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { shellQuote } from '../../terminal/escape.js'

/** A client of another language, with the program by which it is driven. */
export interface ForeignClient {
  readonly name: string
  /** Below `adapters/`; every command is run in there. */
  readonly folder: string
  readonly command: string
  /** Fetches and compiles what it needs, and leaves `made` behind. */
  readonly setUp: string
  readonly made: string
}

const ADAPTERS = fileURLToPath(new URL('../../../adapters', import.meta.url))

const python = (name: string, file: string): ForeignClient => ({
  name,
  folder: 'python',
  command: `venv/bin/python ${file}`,
  setUp: 'python3 -m venv venv && venv/bin/pip install redis',
  made: 'venv/bin/python',
})

const go = (name: string): ForeignClient => ({
  name,
  folder: 'go',
  command: `bin/${name}`,
  setUp: 'go build -o bin/ ./...',
  made: `bin/${name}`,
})

const java = (name: string): ForeignClient => ({
  name,
  folder: name,
  command: "java -cp 'lib/*' Adapter.java",
  setUp: 'mvn dependency:copy-dependencies -DoutputDirectory=lib',
  made: 'lib',
})

/** The clients of other languages that there are programs for. None of them comes with this package. */
export const FOREIGN: readonly ForeignClient[] = [
  python('redis-py', 'redis_py.py'),
  python('redis-py-asyncio', 'redis_py_asyncio.py'),
  go('go-redis'),
  go('rueidis'),
  java('jedis'),
  java('lettuce'),
  java('redisson'),
  {
    name: 'redis-rs',
    folder: 'rust',
    command: 'target/release/adapter',
    setUp: 'cargo build --release',
    made: 'target/release/adapter',
  },
]

const folderOf = ({ folder }: ForeignClient): string => join(ADAPTERS, folder)

export const isSetUp = (client: ForeignClient): boolean => existsSync(join(folderOf(client), client.made))

/** What to say where a client has not been set up. */
export const howToSetUp = (client: ForeignClient): string =>
  `${client.name} must be set up first: cd ${shellQuote(folderOf(client))} && ${client.setUp}`

/** The command line that starts its program from anywhere. */
export const commandLine = (client: ForeignClient): string =>
  `cd ${shellQuote(folderOf(client))} && exec ${client.command}`
