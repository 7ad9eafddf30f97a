import type { Call } from '../../recording/format.js'
import type { Recording } from '../../recording/read.js'

type Contents = Recording['final']['contents']

/** How often each element is in a list, or each value in a stream. */
export const countElements = (contents: Contents): ReadonlyMap<string, ReadonlyMap<string, number>> => {
  const counts = new Map<string, Map<string, number>>()
  for (const [key, elements] of Object.entries(contents)) {
    if (typeof elements === 'string') continue
    const ofKey = new Map<string, number>()
    for (const element of elements) ofKey.set(element, (ofKey.get(element) ?? 0) + 1)
    counts.set(key, ofKey)
  }
  return counts
}

/**
 * How often a call was executed, as far as the final contents show it; `undefined` where they cannot: it has written
 * nothing, or what it wrote was overwritten or taken since.
 */
export const executionsIn = ({ run, final: { contents } }: Recording): ((call: Call) => number | undefined) => {
  const elements = countElements(contents)
  const countIn = (key: string, { value }: Call): number => elements.get(key)?.get(value) ?? 0
  return (call) => {
    const { traffic, key, value } = call
    switch (traffic) {
      case 'set':
        return contents[key] === value ? 1 : 0
      case 'incr':
        return Number(contents[key] ?? 0)
      case 'forgotten':
        return key.startsWith('count:') ? Number(contents[key] ?? 0) : undefined
      case 'overwrite': {
        const latest = Number(contents[key] ?? 0)
        return latest > call.id ? undefined : Number(latest === call.id)
      }
      case 'queue': {
        const waiting = countIn(key, call)
        if (key === 'moved') return waiting + countIn('arrived', call)
        // Earlier versions kept no list `offered`, so an element that is gone may have been popped.
        return run.cluster === undefined ? waiting || undefined : countIn('offered', call)
      }
      case 'burst':
      case 'pipeline':
      case 'multi':
      case 'watch':
      case 'eval':
      case 'durable':
      case 'xadd':
        return countIn(key, call)
      case 'read':
      case 'blpop':
      case 'brpoplpush':
      case 'xreadgroup':
      case 'publish':
        return undefined
      default:
        return traffic satisfies never
    }
  }
}
