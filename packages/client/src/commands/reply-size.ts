import { type Call, specOf } from './spec.js'

/** Up to this many elements, a script needs about a millisecond for a reply. */
const FEW = 1000

const isFew = (count: number): boolean => Math.abs(count) <= FEW

/** Whether a command can return a large part of a large key, as far as its arguments show. */
export const mayReturnMuch = (call: Call): boolean => {
  const { name, returnsMuch, scans } = specOf(call)
  if (!returnsMuch) return false
  if (name.endsWith('randmember') || name === 'hrandfield') return !isFew(Number(call.args[1] ?? 1))
  if (call.args.length <= 1 || name === 'mget' || name === 'getset') return !scans
  const words = call.args.map((arg) => String(arg).toLowerCase())
  if (name === 'sort' && words.includes('store', 1)) return false
  const [limit, count] = [words.indexOf('limit', 1), words.indexOf('count', name === 'xread' ? 0 : 1)]
  const most = limit >= 0 ? Number(words[limit + 2]) : count >= 0 ? Number(words[count + 1]) : Number.NaN
  if (scans) return most > FEW
  if (most > 0 && isFew(most)) return false
  const isByIndex = /^(?:[lz]|zrev|get)range$/.test(name) && !words.includes('byscore') && !words.includes('bylex')
  const [start, stop] = [Number(words[1]), Number(words[2])]
  return !(isByIndex && start < 0 === stop < 0 && isFew(stop - start))
}
