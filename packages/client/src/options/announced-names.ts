import { type ConnectionOptions, checkServerIdentity } from 'node:tls'
import type { Address } from '../base/address.js'
import type { Source } from './environment.js'

const hostOf = (announced: string): string => announced.replace(/:\d+$/, '').replace(/^\[(.*)\]$/, '$1')

/**
 * A server behind a tunnel has a certificate for the host that it announces, and not for the tunnel's. This also accepts
 * the hosts that the map sends to the dialled one. Node.js does not tell the check which port that was.
 */
export const acceptingAnnounced = (
  tls: Source<ConnectionOptions>,
  map: Readonly<Record<string, Address>>,
): Source<ConnectionOptions> => {
  const check: typeof checkServerIdentity = (host, certificate) => {
    const error = checkServerIdentity(host, certificate)
    const isAnnounced = ([announced, reached]: [string, Address]): boolean =>
      reached.host === host && checkServerIdentity(hostOf(announced), certificate) === undefined
    return error && Object.entries(map).some(isAnnounced) ? undefined : error
  }
  return { ...tls, read: () => ({ checkServerIdentity: check, ...tls.read() }) }
}
