import type { Attributes } from '@opentelemetry/api'
import { givenName, type Subject } from '../base/client-name.js'

/** What all that is recorded has in common. */
export const attributesOf = ({ masterName, clientName }: Subject): Attributes => ({
  'db.system.name': 'redis',
  'switchmaster.master_name': masterName,
  ...(givenName(clientName) !== undefined && { 'switchmaster.client_name': clientName }),
})
