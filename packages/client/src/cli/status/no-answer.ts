import { formatAddress } from '../../base/address.js'
import { type ErrorCode, SwitchmasterError } from '../../base/errors.js'
import { masterNames, type Observation } from '../cluster/observation.js'
import type { Layer } from '../cluster/visit.js'

const CODES: Readonly<Record<Layer, ErrorCode>> = {
  name: 'SENTINEL_UNREACHABLE',
  route: 'SENTINEL_UNREACHABLE',
  tls: 'TLS_FAILED',
  room: 'SENTINEL_UNREACHABLE',
  protection: 'SENTINEL_UNREACHABLE',
  password: 'SENTINEL_AUTH_FAILED',
  answer: 'SENTINEL_UNREACHABLE',
}

/** Why no sentinel has named a master. */
export const noAnswer = (observation: Observation): SwitchmasterError => {
  const { name, sentinels } = observation
  const strangers = sentinels.filter(({ seen }) => seen.type === 'answered').map(formatAddress)
  if (strangers.length > 0) {
    const known = masterNames(observation).map((one) => `'${one}'`)
    const choice = known.length > 0 ? known.join(' or ') : 'a name listed by SENTINEL MASTERS'
    return new SwitchmasterError(
      'MASTER_NAME_UNKNOWN',
      `no master named '${name}' is monitored by ${strangers.join(', ')}: set --name or ` +
        `REDIS_SENTINEL_MASTER_NAME to ${choice}`,
    )
  }
  const problems = sentinels.flatMap(({ host, port, seen }) =>
    seen.type === 'unreached' ? [{ layer: seen.layer, text: `${formatAddress({ host, port })} (${seen.reason})` }] : [],
  )
  // What somebody has to mend comes before what may pass.
  const [first] = problems.filter(({ layer }) => layer === 'password' || layer === 'tls').concat(problems)
  return new SwitchmasterError(
    first ? CODES[first.layer] : 'SENTINEL_UNREACHABLE',
    `cannot query any sentinel: ${problems.map(({ text }) => text).join(', ')}: run switchmaster doctor to diagnose`,
  )
}
