import { type Document, parseAllDocuments, type ScalarTag } from 'yaml'
import { messageOf } from '../errors.js'
import { invalid } from './invalid.js'
import type { Json } from './json.js'

/** Go's number syntax, which kubectl uses: `0440` is octal, and underscores separate digits. */
const goNumber: ScalarTag = {
  tag: 'tag:yaml.org,2002:int',
  default: true,
  test: /^[-+]?(?:0x[\da-f_]+|0o[0-7_]+|0b[01_]+|\d[\d_]*(?:\.[\d_]*)?(?:e[-+]?\d+)?)$/i,
  resolve: (text) => {
    const digits = text.replace(/^[-+]|_/g, '').replace(/^0(?=[0-7]+$)/, '0o')
    return (text.startsWith('-') ? -1 : 1) * Number(digits)
  },
}

/** The booleans of YAML 1.1. kubectl reads them in JSON patches; in objects and merge patches they are strings. */
const oldBoolean: ScalarTag = {
  tag: 'tag:yaml.org,2002:bool',
  default: true,
  test: /^(?:[yYnN]|[Yy]es|YES|[Nn]o|NO|[Oo]n|ON|[Oo]ff|OFF)$/,
  resolve: (text) => /^(?:y|on)/i.test(text),
}

// An unresolved alias fails only in toJS(), and a circular one only when the value is serialized.
const toValue = (document: Document.Parsed, where: string): Json => {
  const [error] = document.errors
  if (error) throw invalid(where, `invalid YAML: ${messageOf(error)}`)
  try {
    const value = document.toJS() as Json
    JSON.stringify(value)
    return value
  } catch (cause) {
    const what = cause instanceof ReferenceError ? messageOf(cause) : 'an alias refers to a node that contains it.'
    throw invalid(where, `invalid YAML: ${what}`)
  }
}

type Dialect = 'objects' | 'JSON patch'

/** This is more than the manifests have files. */
const MAX_CACHED_TEXTS = 256

/** Parsing takes three quarters of a render, which reads most files more than once. Each caller gets values of its own. */
const cache = new Map<string, readonly Document.Parsed[]>()

const parse = (text: string, as: Dialect): readonly Document.Parsed[] => {
  const key = `${as}\n${text}`
  const cached = cache.get(key)
  if (cached) return cached
  const own = as === 'JSON patch' ? [goNumber, oldBoolean] : [goNumber]
  const documents = parseAllDocuments(text, { merge: true, customTags: (tags) => [...own, ...tags] })
  if (cache.size >= MAX_CACHED_TEXTS) cache.clear()
  cache.set(key, documents)
  return documents
}

/** Parses the documents of a YAML text as `kubectl kustomize` does, and drops the empty ones. */
export const parseDocuments = (text: string, where: string, as: Dialect = 'objects'): Json[] =>
  parse(text, as).flatMap((document) => {
    const value = toValue(document, where)
    return value === null ? [] : [value]
  })
