/** What every report on one client begins with. */
export interface ClientEventBase {
  /** The master name, as configured in Sentinel. */
  readonly masterName: string
  /** The client's `connectionName`. Without one, it is `#1` for the first client of the process, and so on. */
  readonly clientName: string
}

/** A master, or one of its clients. */
export type Subject = Pick<ClientEventBase, 'masterName'> & Partial<ClientEventBase>

let unnamed = 0

export const nameClient = (connectionName: string | null | undefined): string => connectionName || `#${++unnamed}`

/** The name that the application has given. A process can go through any number of the others, so nothing is kept by them. */
export const givenName = (clientName: string | undefined): string | undefined =>
  clientName?.startsWith('#') ? undefined : clientName

/** The connections of a pool, and all clients without a name, share their metrics and the lines that they would repeat. */
export const groupOf = ({ masterName, clientName }: Subject): string => `${masterName} ${givenName(clientName) ?? ''}`
