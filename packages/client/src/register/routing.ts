import { isResolved } from '../base/own-connector.js'
import { merge } from '../options/layers.js'
import { parseUrl } from '../options/url.js'
import type { Members } from './copy.js'

/** ioredis cannot read such a URL, so it never stood for a client without sentinels. */
const SENTINEL_URL = /^\s*(rediss?[+-]sentinel|sentinels?):\/\//i

export const isSentinelUrl = (arg: unknown): arg is string => typeof arg === 'string' && SENTINEL_URL.test(arg)

const isObject = (value: unknown): value is Members => typeof value === 'object' && value !== null

export const optionsIn = (args: readonly unknown[]): Members =>
  merge(args.filter(isObject).map((values) => ({ source: 'options', values }))).values

/**
 * Whether the arguments of `new Redis(...)` ask for sentinels. The environment has no say: an application can have
 * several Redis servers, and a variable cannot tell which client is meant. A `Connector` overrides `sentinels`, as in
 * ioredis. That also lets the constructors of this package through to ioredis.
 */
export const usesSentinels = (args: readonly unknown[]): boolean => {
  const { sentinels, Connector } = optionsIn(args)
  if (Connector) return false
  return Boolean(sentinels) || args.some(isSentinelUrl)
}

const optionsOfUrl = (url: string): Members => {
  try {
    return parseUrl(url, 'a URL').values
  } catch {
    // ioredis accepts more URLs than this package does.
    return {}
  }
}

/** Whether the arguments, or else the variables, ask for a standalone client in the place of a plain one. */
export const usesStandalone = (args: readonly unknown[], ofVariables: Members): boolean => {
  const layers = args.map((arg) => (typeof arg === 'string' ? optionsOfUrl(arg) : arg))
  const { standalone, Connector } = optionsIn(layers)
  return (standalone ?? ofVariables.standalone) === true && !Connector && !args.some(isResolved)
}

/** Whether the arguments name sentinels that a `Connector` overrides. */
export const overridesSentinels = (args: readonly unknown[]): boolean => {
  const { sentinels, Connector } = optionsIn(args)
  return Boolean(sentinels && Connector)
}
