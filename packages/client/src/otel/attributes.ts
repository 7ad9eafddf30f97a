import type { Attributes } from '@opentelemetry/api'
import { givenName } from '../base/client-name.js'

/** A master, or one of its clients. */
export interface Subject {
  readonly masterName: string
  readonly clientName?: string
}

/** What all that is recorded has in common. */
export const attributesOf = ({ masterName, clientName }: Subject): Attributes => ({
  'db.system.name': 'redis',
  'switchmaster.master_name': masterName,
  ...(givenName(clientName) !== undefined && { 'switchmaster.client_name': clientName }),
})

/** Whether two subjects are recorded in one series. */
export const isSameSeries = (a: Subject, b: Subject): boolean =>
  a.masterName === b.masterName && givenName(a.clientName) === givenName(b.clientName)
