import { createKeyv } from '@keyv/valkey'
import { rejectingRefusals, values } from '../shared/values.mjs'

/** A cache on a Keyv whose store is given the client, or options for iovalkey. */
export const start = async ({ library: { createCache }, connect, options, prefix }) =>
  values(createCache({ stores: [rejectingRefusals(createKeyv(options ?? connect({ resend: 'all' })))] }), prefix)
