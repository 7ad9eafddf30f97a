/**
 * The generator puts marked strings into rendered objects where the template has something other than plain text. A mark
 * starts with a control character, which no manifest contains.
 */
const SIGN = '\u0001'

/** What a string in an object means for the template. */
export type Mark =
  /** Template text, written as it is. */
  | { readonly type: 'template'; readonly text: string }
  /** An expression that is left out together with its key if it is empty. `pipe` writes its result. */
  | { readonly type: 'optional'; readonly expression: string; readonly pipe: string }
  /** An expression whose entries or items are added to the surrounding mapping or list. */
  | { readonly type: 'spread'; readonly expression: string; readonly pipe: string }
  /** An expression that always yields lines of YAML. As an entry under an {@link inline} key, it has no key. */
  | { readonly type: 'block'; readonly expression: string }
  /** A key whose entry is written only under a condition. */
  | { readonly type: 'conditional'; readonly key: string; readonly condition: string; readonly holds: boolean }
  /** A key that is not written. `id` only keeps it apart from other such keys. */
  | { readonly type: 'inline'; readonly id: string }

const marked = (mark: Mark): string => `${SIGN}${JSON.stringify(mark)}`

/** Marks template text, such as `{{ .Values.image.pullPolicy }}`. */
export const template = (text: string): string => marked({ type: 'template', text })

/** Marks a mapping, list or long text that may be empty, such as `.Values.replica.tolerations`. */
export const optional = (expression: string): string => marked({ type: 'optional', expression, pipe: 'toYaml .' })

/** Marks a string that may be empty. */
export const optionalText = (expression: string): string => marked({ type: 'optional', expression, pipe: 'quote .' })

/** Marks a helper that yields YAML or nothing. */
export const optionalYaml = (expression: string): string => marked({ type: 'optional', expression, pipe: '.' })

/** Marks a mapping or list that is added to the one around it, such as `.Values.commonLabels`. */
export const spread = (expression: string): string => marked({ type: 'spread', expression, pipe: 'toYaml .' })

/** Marks a helper that yields lines of YAML. */
export const block = (expression: string): string => marked({ type: 'block', expression })

/** Marks a key that is written only if `condition` has the result `holds`. */
export const keyIf = (condition: string, key: string, holds = true): string =>
  marked({ type: 'conditional', key, condition, holds })

/** Marks the key of a {@link spread} or {@link block} that continues the surrounding mapping. */
export const inline = (id: string): string => marked({ type: 'inline', id })

/** Returns the mark that a scalar or key carries, if any. */
export const markOf = (scalar: unknown): Mark | undefined =>
  typeof scalar === 'string' && scalar.startsWith(SIGN) ? (JSON.parse(scalar.slice(1)) as Mark) : undefined
