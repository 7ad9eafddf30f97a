/** What every report on one client begins with. */
export interface ClientEventBase {
  /** The master name, as configured in Sentinel. */
  readonly masterName: string
  /** The client's `connectionName`. Without one, it is `#1` for the first client of the process, and so on. */
  readonly clientName: string
}

let unnamed = 0

export const nameClient = (connectionName: string | null | undefined): string => connectionName || `#${++unnamed}`

/** The name that the application has given. A process can go through any number of the others, so nothing is kept by them. */
export const givenName = (clientName: string | undefined): string | undefined =>
  clientName?.startsWith('#') ? undefined : clientName
