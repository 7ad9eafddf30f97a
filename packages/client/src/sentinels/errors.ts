import type { Address } from '../base/address.js'
import { formatAddress } from '../base/address.js'
import { SwitchmasterError } from '../base/errors.js'
import { reasonOf } from '../base/excerpt.js'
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
    return new SwitchmasterError(
      'SENTINEL_AUTH_FAILED',
      `authentication to the sentinel ${at} failed (${text}): set sentinelPassword (and sentinelUsername), or ` +
        'REDIS_SENTINEL_PASSWORD',
      { cause },
    )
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
    return new SwitchmasterError(
      'TLS_FAILED',
      `the TLS connection to the sentinel ${at} failed (${text}): check sentinelTLS, or REDIS_TLS_CA`,
      { cause },
    )
  }
  const problem = isFull(cause) ? `refuses connections (${text}): ${AT_MAXCLIENTS}` : `cannot be reached (${text})`
  return new SwitchmasterError('SENTINEL_UNREACHABLE', `the sentinel ${at} ${problem}`, { cause })
}

export const isFull = (error: unknown): boolean => /max number of clients/.test(reasonOf(error))

export const AT_MAXCLIENTS = 'it has reached maxclients, so close unused connections or raise that setting'

export const describeTilt = (sentinels: readonly Address[]): string =>
  `${sentinels.map(formatAddress).join(', ')} ${sentinels.length === 1 ? 'is a sentinel' : 'are sentinels'} in TILT mode, ` +
  'which delays a failover until 30 s after the stall or clock change that caused it'

export const isLogOnRefusal = (error: unknown): boolean => /WRONGPASS|NOAUTH|invalid password/i.test(reasonOf(error))

/** Certificate and handshake errors of Node's TLS and of OpenSSL beneath it. */
export const isTlsError = (error: unknown): boolean => {
  const code = error instanceof Error && 'code' in error ? String(error.code) : ''
  return /^ERR_(SSL|TLS)_|CERT|SELF_SIGNED|UNABLE_TO_(GET|VERIFY)|^EPROTO$/.test(code)
}
