import { expect, it } from 'vitest'
import { parseDocuments } from '../../../src/kustomize/documents.js'

it('a text that is parsed again gives new values, in the dialect and with the place of that call', () => {
  const [first] = parseDocuments('list: [no]', 'a.yaml') as [{ list: unknown[] }]
  first.list.push('changed')
  expect(parseDocuments('list: [no]', 'a.yaml')).toEqual([{ list: ['no'] }])
  expect(parseDocuments('list: [no]', 'a.yaml', 'JSON patch')).toEqual([{ list: [false] }])
  for (const where of ['a.yaml', 'b.yaml']) expect(() => parseDocuments('list: [', where)).toThrow(where)
})
