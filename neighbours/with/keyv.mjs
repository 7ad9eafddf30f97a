import { rejectingRefusals, values } from '../shared/values.mjs'

/** A Keyv whose store is given the client: it does not reject where a write does, and so none may. */
export const start = async ({ library: { createKeyv }, connect, options, prefix }) =>
  values(rejectingRefusals(createKeyv(options ?? connect({ resend: 'all' }))), prefix)
