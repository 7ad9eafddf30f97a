import { createRequire } from 'node:module'
import type * as Client from '@switchmaster/client'

const require = createRequire(import.meta.url)

/** The simulation replaces this, so that each of its processes loads a client of its own. */
export const moduleLoader: { require(file: string): unknown } = { require }

let clientFile: string | undefined

const findClient = (): string => (clientFile ??= require.resolve('@switchmaster/client'))

/** The client under test. Code that can run in a simulated process calls this instead of importing the client. */
export const clientLibrary = (): typeof Client => moduleLoader.require(findClient()) as typeof Client

/** Loads a dependency of that client, which may be another copy than the harness has. */
export const requireFromClient = (id: string): unknown => moduleLoader.require(createRequire(findClient()).resolve(id))
