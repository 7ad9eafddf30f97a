import { expect, it } from 'vitest'
import { MEMBERS, namesIn, owners } from '../../../src/ioredis/internals.js'

/** Whether code, and not a comment, accesses or declares a property. */
const usesProperty = (source: string, name: string): boolean => {
  for (let at = source.indexOf(name); at !== -1; at = source.indexOf(name, at + 1)) {
    const before = source.slice(source.lastIndexOf('\n', at) + 1, at)
    const after = source.charAt(at + name.length)
    const isProperty = before.endsWith('.') ? !/\w/.test(after) : after === ':' && !/\w/.test(before.slice(-1))
    if (isProperty && !/^\s*(?:\*|\/[/*])/.test(before)) return true
  }
  return false
}

// Most fields exist only on a connected client, so they are looked for in the source of their owner.
it.each(Object.keys(MEMBERS))('%s has every field that the client uses, and a renamed one is noticed', (owner) => {
  const fields = namesIn(MEMBERS[owner]?.fields)
  const missingIn = (source: string): string[] => fields.filter((field) => !usesProperty(source, field))
  const source = String(owners()[owner])
  expect(missingIn(source)).toEqual([])
  for (const field of fields)
    expect(missingIn(source.replace(new RegExp(`\\b${field}\\b`, 'g'), '$&Renamed'))).toEqual([field])
})
