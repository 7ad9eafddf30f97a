import { ManifestsError, refuse } from '../errors.js'
import { LABEL, SUBDOMAIN } from './kubernetes-names.js'
import { checkLabelKeys } from './label-checks.js'
import { checkTypes, ofCluster } from './option-types.js'
import type { RenderOptions } from './options.js'
import { passwordSource } from './password-source.js'

/** A size with its unit. */
export const QUANTITY: RegExp = /^[1-9][0-9]*(\.[0-9]+)?([kMGTPE]|[KMGTPE]i)$/
const NAME_OF_IMAGE = /^[a-zA-Z0-9][-a-zA-Z0-9._]*(:[0-9]+)?(\/[a-z0-9]+([._-]+[a-z0-9]+)*)*$/
/** What sentinels may call a master. */
export const MASTER_NAME: RegExp = /^[-A-Za-z0-9._]{1,63}$/
const TAG = /^[A-Za-z0-9_][-A-Za-z0-9._]{0,127}$/
/** The digest of an image. */
export const DIGEST: RegExp = /^sha256:[0-9a-f]{64}$/

const shown = (value: unknown): string =>
  typeof value === 'bigint' ? `${value}n` : (JSON.stringify(value) ?? String(value))

const whole = (what: string, value: number | undefined, from: number, to: number): void => {
  if (value === undefined || (Number.isInteger(value) && value >= from && value <= to)) return
  throw refuse(`${what} must be a whole number from ${from} to ${to}, not ${shown(value)}.`)
}

const checkSentinels = (sentinels: number | undefined): void => {
  if (sentinels === undefined) return
  whole('sentinels', sentinels, 0, 99)
  if (sentinels < 3)
    throw refuse(`sentinels is ${sentinels}, but at least 3 are needed to keep a majority when one fails.`)
  if (sentinels % 2 === 0)
    throw refuse(
      `sentinels is ${sentinels}, an even number, which tolerates no more failures than ${sentinels - 1}: use ${sentinels - 1} or ${sentinels + 1}.`,
    )
}

/** What to do about an image without a shell. */
export const NEEDS_SHELL = 'The pods run shell scripts: use redis:7.0 or later, or valkey/valkey:8.'

/** An image as kustomize wants it, in parts. */
export interface ImageReference {
  readonly name: string
  readonly tag: string
  readonly digest: string
}

/** Takes an image apart; refuses one without a name, and one that says neither a version nor a digest. */
export const parseImage = (image: string): ImageReference => {
  const [before = '', digest, ...more] = image.split('@')
  const colon = before.indexOf(':', before.lastIndexOf('/') + 1)
  const name = colon < 0 ? before : before.slice(0, colon)
  const tag = colon < 0 ? undefined : before.slice(colon + 1)
  if (name === '') throw refuse(`The image ${shown(image)} has no name: write redis:8.0 or redis@sha256:...`)
  if (!NAME_OF_IMAGE.test(name) || more.length > 0) throw refuse(`${shown(image)} is not a valid image name.`)
  if (tag !== undefined && !TAG.test(tag)) throw refuse(`The image ${shown(image)} has an invalid tag.`)
  if (digest !== undefined && !DIGEST.test(digest))
    throw refuse(`The image ${shown(image)} has an invalid digest: expected sha256: and 64 hexadecimal digits.`)
  if (tag === undefined && digest === undefined)
    throw refuse(`The image ${shown(image)} needs a tag or a digest, so that all pods run the same version.`)
  if (digest === undefined && !/[0-9]/.test(tag ?? ''))
    throw refuse(`The image ${shown(image)} has a moving tag: use a tag with a version, such as 8.0.`)
  // What others have no shell either is only seen by the first pod that starts.
  if (name.split('/').at(-1)?.includes('distroless'))
    throw refuse(`The image ${shown(image)} has no shell. ${NEEDS_SHELL}`)
  return { name, tag: tag ?? '', digest: digest ?? '' }
}

const checkPassword = (what: string, password: string | undefined): void => {
  if (password === undefined) return
  if (password === '') throw refuse(`${what} is empty: set a password, or leave the option out.`)
  if (!/^[\x20-\x7e]{1,512}$/.test(password)) throw refuse(`${what} may have up to 512 printable ASCII characters.`)
}

const checkPasswords = (options: RenderOptions): void => {
  const { password, sentinelPassword } = options
  checkPassword('password', password)
  for (const name of ['sentinelPassword', 'programPassword', 'listenerPassword'] as const) {
    const value = options[name]
    checkPassword(name, value)
    if (value === undefined) continue
    if (password === undefined) throw refuse(`${name} needs the administrator's password for Redis: set that too.`)
    if (name !== 'sentinelPassword' && (value === password || value === sentinelPassword))
      throw refuse(
        `${name} is an administrator's password, which would give applications full access: choose another one.`,
      )
  }
}

const checkName = (what: string, value: string | undefined, pattern: RegExp, longest: number): void => {
  if (value === undefined) return
  if (value.length > longest)
    throw refuse(`${what} ${shown(value)} has ${value.length} characters, but the limit is ${longest}.`)
  if (!pattern.test(value))
    throw refuse(
      `${what} ${shown(value)} must be lower-case letters, digits and dashes, with a letter or digit at both ends.`,
    )
}

const forClassic = new Set(['classic', 'namespace', 'image', 'overlays'])

const checkClassic = (options: RenderOptions): void => {
  if (!options.classic) return
  if (options.overlays?.length)
    throw new ManifestsError('OVERLAYS_EXCLUDE', `classic takes no overlays: remove ${options.overlays.join(', ')}.`)
  const others = Object.entries(options).filter(
    ([key, value]) => value !== undefined && ofCluster(key) && !forClassic.has(key),
  )
  if (others.length > 0)
    throw refuse(`classic takes only a namespace and an image, not ${others.map(([key]) => key).join(', ')}.`)
}

/** Refuses options that cannot work, in a sentence, before anything is rendered. */
export const checkOptions = (options: RenderOptions): void => {
  checkTypes(options)
  checkName('The namespace', options.namespace, LABEL, 63)
  checkName('The name', options.name, LABEL, 63)
  if (options.name !== undefined && /^[0-9]/.test(options.name))
    throw refuse(`The name ${shown(options.name)} must begin with a letter, because Service names begin with it.`)
  // The scripts look for the Services of ten pods.
  whole('replicas', options.replicas, 1, 10)
  checkSentinels(options.sentinels)
  if (options.image !== undefined) parseImage(options.image)
  if (options.masterName !== undefined && !MASTER_NAME.test(options.masterName))
    throw refuse(
      `masterName ${shown(options.masterName)} must be up to 63 letters, digits, dots, dashes and underscores.`,
    )
  whole('downAfterMs', options.downAfterMs, 500, 300_000)
  whole('failoverTimeoutMs', options.failoverTimeoutMs, 1_000, 3_600_000)
  checkPasswords(options)
  checkName('The secret', options.secret, SUBDOMAIN, 253)
  if (options.secret !== undefined && options.password !== undefined)
    throw refuse('Set either a password or an existing Secret, not both.')
  if (options.noPassword && passwordSource(options) !== 'none')
    throw refuse('noPassword cannot be combined with a password or an existing Secret.')
  if (options.storageSize !== undefined && !QUANTITY.test(options.storageSize))
    throw refuse(`storageSize ${shown(options.storageSize)} must be a quantity with a unit, such as 10Gi.`)
  checkName('The storageClass', options.storageClass, SUBDOMAIN, 253)
  checkLabelKeys(options)
  checkClassic(options)
}
