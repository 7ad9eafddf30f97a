import { configError, type SwitchmasterError } from '../base/errors.js'

const OFF = 'The cache is off until the next connection'

export const commandRefused = (command: string, cause: Error): SwitchmasterError =>
  configError(`${OFF}, because the server refused ${command} (${cause.message}). Allow it, or set cache: false.`, cause)

export const trackingEnded = (command: string): SwitchmasterError =>
  configError(
    `${OFF}, because ${command.toUpperCase()} changes how this connection receives invalidations. Send it on ` +
      'duplicate({ cache: false }).',
  )

export const noResp3 = (): SwitchmasterError =>
  configError(`${OFF}, because the server does not support protocol 3. Set cache: false.`)

/** Whether the server will give the same answer again, unlike BUSY, LOADING or a timeout. */
export const isLasting = (error: Error): boolean =>
  error.name === 'ReplyError' && /^(?:NOPERM|ERR) /.test(error.message)
