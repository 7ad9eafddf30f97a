import type { Unreached } from '../../cluster/visit.js'

/** Why a server was not reached, with what that usually comes from. */
export const reasonFor = ({ reason }: Unreached): string =>
  reason.includes('ECONNREFUSED') ? `${reason}: the server is not running, or is not bound to this address` : reason
