import type { Address } from '../base/address.js'
import { formatAddress } from '../base/address.js'
import { SwitchmasterError } from '../base/errors.js'
import { reasonOf } from '../base/excerpt.js'
import type { Advice } from '../options/advice.js'
import { PutAside } from './aside.js'

/** Why a sentinel could not be used, told apart by what it or the network said. */
export const sentinelError = (address: Address, cause: unknown): SwitchmasterError => {
  if (cause instanceof SwitchmasterError) return cause
  const at = formatAddress(address)
  const text = reasonOf(cause)
  if (cause instanceof PutAside) {
    return new SwitchmasterError('SENTINEL_PUT_ASIDE', `temporarily ignoring the sentinel ${at}: it ${text}`, {
      cause,
    })
  }
  if (text.startsWith('NOPERM')) {
    const right = /'([\w|-]+)'/.exec(text)?.[1]?.toLowerCase()
    return new SwitchmasterError(
      'SENTINEL_NOT_PERMITTED',
      `the sentinel ${at} does not allow its user to call ${right ?? 'a command'} (${text}): grant the ` +
        `permission${right ? ` +${right}` : ''} with ACL SETUSER on each sentinel`,
      { cause },
    )
  }
  if (isLogOnRefusal(cause)) {
    return new SwitchmasterError('SENTINEL_AUTH_FAILED', `authentication to the sentinel ${at} failed (${text})`, {
      cause,
    })
  }
  if (/unknown command|unknown RESP type|protocol error/i.test(text)) {
    return new SwitchmasterError(
      'NOT_A_SENTINEL',
      `${at} is not a sentinel (${text.replace('. Please report this.', '')}): use the address of a sentinel ` +
        '(port 26379 by default)',
      { cause },
    )
  }
  if (isTlsError(cause)) {
    return new SwitchmasterError('TLS_FAILED', `the TLS connection to the sentinel ${at} failed (${text})`, { cause })
  }
  const problem = isFull(cause) ? `refuses connections (${text}): ${AT_MAXCLIENTS}` : `cannot be reached (${text})`
  return new SwitchmasterError('SENTINEL_UNREACHABLE', `the sentinel ${at} ${problem}`, { cause })
}

/** Clients share their sentinel connections, so each adds its own advice to an error of one. */
export const withAdvice = ({ code, message, cause }: SwitchmasterError, advice: Advice): string => {
  if (code === 'SENTINEL_AUTH_FAILED') return `${message}: ${advice('sentinelPassword')}`
  if (code === 'SENTINEL_UNREACHABLE' && isReset(cause))
    return `${message}: ${MAY_REQUIRE_TLS}: ${advice('sentinelTLS')}`
  return code === 'TLS_FAILED' ? `${message}: ${tlsAdvice(cause, advice('sentinelTLS'))}` : message
}

export const isFull = (error: unknown): boolean => /max number of clients/.test(reasonOf(error))

export const AT_MAXCLIENTS = 'it has reached maxclients, so close unused connections or raise that setting'

export const describeTilt = (sentinels: readonly Address[]): string =>
  `${sentinels.map(formatAddress).join(', ')} ${sentinels.length === 1 ? 'is a sentinel' : 'are sentinels'} in TILT mode, ` +
  'which delays a failover until 30 s after the stall or clock change that caused it'

export const isLogOnRefusal = (error: unknown): boolean => /WRONGPASS|NOAUTH|invalid password/i.test(reasonOf(error))

const codeOf = (error: unknown): string => (error instanceof Error && 'code' in error ? String(error.code) : '')

/** A server with TLS resets a connection without it. */
export const isReset = (error: unknown): boolean => codeOf(error) === 'ECONNRESET'

export const MAY_REQUIRE_TLS = 'it may require TLS or a client certificate'

/** Certificate and handshake errors of Node's TLS and of OpenSSL beneath it. */
export const isTlsError = (error: unknown): boolean =>
  /^ERR_(SSL|TLS)_|CERT|SELF_SIGNED|UNABLE_TO_(GET|VERIFY)|^EPROTO$/.test(codeOf(error))

/** No certificate in the client's settings cures these failures. For any other, it returns `ofSettings`. */
export const tlsAdvice = (error: unknown, ofSettings: string): string => {
  const code = codeOf(error)
  if (code === 'ERR_TLS_CERT_ALTNAME_INVALID')
    return "add this name or address to the server's certificate, or use one that it has"
  if (/^CERT_(HAS_EXPIRED|NOT_YET_VALID)$/.test(code))
    return "check the dates of the server's certificates, and this machine's clock"
  if (/WRONG_VERSION_NUMBER|PACKET_LENGTH_TOO_LONG/.test(code))
    return 'this port does not use TLS, so use another or turn TLS off'
  return ofSettings
}
