import type { ManifestsError } from '../errors.js'
import type { RenderOptions } from '../options/options.js'

/** What the user typed for each option of the library. */
const TYPED: Readonly<Record<Exclude<keyof RenderOptions, 'patches'>, string>> = {
  classic: '--classic',
  overlays: '--overlay',
  namespace: '--namespace',
  name: '--name',
  replicas: '--replicas',
  sentinels: '--sentinels',
  image: '--image',
  masterName: '--master-name',
  downAfterMs: '--down-after-ms',
  failoverTimeoutMs: '--failover-timeout-ms',
  failoverHook: '--failover-hook',
  redisConf: '--redis-conf',
  noPassword: '--no-password',
  password: 'REDIS_PASSWORD',
  sentinelPassword: 'REDIS_SENTINEL_PASSWORD',
  programPassword: 'REDIS_PROGRAM_PASSWORD',
  listenerPassword: 'REDIS_LISTENER_PASSWORD',
  secret: '--secret',
  storageSize: '--storage-size',
  storageClass: '--storage-class',
  labels: '--label',
}

const FLAGS: ReadonlyMap<string, string> = new Map(Object.entries(TYPED))

const flagFor = (option: string): string => FLAGS.get(option) ?? option

/** Rewrites an error of the library in terms of flags. Values that it quotes are left alone. */
export const inFlags = ({ code, message }: ManifestsError): string => {
  if (code === 'NAMESPACE_MISSING') return message.replace('set createNamespace', 'add --create-namespace')
  if (code !== 'OPTIONS_INVALID' && code !== 'OVERLAYS_EXCLUDE') return message
  return message
    .replace(/^(classic takes only .*, not )(.*)/, (_, start, options) => start + options.replace(/\w+/g, flagFor))
    .replace(/^The (\w+)(?= ")/, (whole, option) => FLAGS.get(option) ?? whole)
    .replace(/^\w+/, flagFor)
    .replace(/the option name\.$/, '--name.')
}

const shellQuote = (word: string): string =>
  /^[\w@%+:,./-]+$/.test(word) ? word : `'${word.replaceAll("'", "'\\''")}'`

/** Which Kubernetes cluster the flags have chosen. */
export interface Connection {
  readonly kubeconfig: string | undefined
  readonly context: string | undefined
}

/** Adds the user's connection flags to each advised `kubectl` command, which would otherwise reach another cluster. */
export const withConnection = (text: string, { kubeconfig, context }: Connection): string => {
  const flags = Object.entries({ kubeconfig, context }).flatMap(([flag, value]) =>
    value === undefined ? [] : [`--${flag} ${shellQuote(value)} `],
  )
  return text.replace(/\bkubectl (?=-n |get )/g, () => `kubectl ${flags.join('')}`)
}

/** Spells out control characters, so that text from a pod, the API server or the user cannot drive the terminal. */
export const printable = (text: string): string =>
  text
    .replaceAll('\r\n', '\n')
    .replace(
      /[^\P{Cc}\t\n]|[\u2028\u2029\u202a-\u202e\u2066-\u2069]/gu,
      (character) => `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`,
    )
