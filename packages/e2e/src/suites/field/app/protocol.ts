import type { Role } from '../record.js'

/** What a process of the application is started with, as JSON in its only argument. */
export interface AppSettings {
  readonly role: Role
  /** The folder for its history and its observations. */
  readonly folder: string
  /** The options of the client under test, on top of its defaults. */
  readonly options: Readonly<Record<string, unknown>>
  /** The `commandTimeout` of the `caching` process' page cache. */
  readonly cacheTimeoutMs: number
}

/** A line on its standard input. The process answers `stop` with the status `closed`. */
export interface AppRequest {
  readonly type: 'measure' | 'large-value' | 'stop'
}
