import { Document, Scalar, visit } from 'yaml'

/**
 * Plain scalars that Kubernetes does not read as strings. Its parser follows YAML 1.1 but takes numbers by Go's rules
 * (`0X1F`, `0o17`, `1_0e3`), so the pattern covers everything that consists only of a number's characters.
 */
const NOT_A_STRING = /^(?:[-+.\d][\da-fxo_:.+-]*|\d{4}-\d\d?-\d\d?[t\s].*|=|<<)$/is

/** Characters that YAML 1.1 forbids or reads as line breaks, and that the library would write unescaped. */
const UNPRINTABLE = /[\u007f-\u009f\u2028\u2029\ufeff\ufffe\uffff]/g

/** Kubernetes' parser refuses a block scalar that starts with a tab, and misreads `?` and `:` inside brackets. */
const needsQuotes = (text: string, flow: boolean): boolean =>
  NOT_A_STRING.test(text) || text.search(UNPRINTABLE) >= 0 || /^\s*(?:\t|$)/.test(text) || (flow && /[?:]/.test(text))

/** How {@link toYaml} lays out its text. */
export interface YamlStyle {
  /** Writes lists and mappings in brackets instead of indented blocks. Default: false. */
  readonly flow?: boolean
}

/**
 * Writes a value as YAML that YAML 1.1 (Kubernetes, Helm) and YAML 1.2 (kustomize) parsers read alike. All YAML of this
 * package is written here, because the library's default leaves strings such as `no` and `1:30` unquoted.
 */
export const toYaml = (value: unknown, { flow = false }: YamlStyle = {}): string => {
  const document = new Document(value, { compat: 'yaml-1.1', aliasDuplicateObjects: false })
  visit(document, {
    Scalar: (_, node) => {
      if (typeof node.value === 'string' && needsQuotes(node.value, flow)) node.type = Scalar.QUOTE_DOUBLE
    },
  })
  return document
    .toString({ lineWidth: 0, collectionStyle: flow ? 'flow' : 'any', doubleQuotedAsJSON: true })
    .replace(UNPRINTABLE, (character) => `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`)
}

/** Writes each value as one document of a YAML stream. */
export const toYamlDocuments = (values: readonly unknown[]): string =>
  values.map((value) => toYaml(value)).join('---\n')
