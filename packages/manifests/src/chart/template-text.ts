import type { Json } from '../kustomize/json.js'
import { toYaml } from '../yaml.js'
import { conditionalText, type Piece, type Test } from './conditions.js'
import { markOf } from './marks.js'
import type { Tree } from './superpose.js'
import { IMPLIES, SWITCHES } from './switches.js'

type Of<T extends Tree['type']> = Extract<Tree, { type: T }>
type Settled = Exclude<Tree, { type: 'choice' }>

/** Returns the template text for a string of several lines, which the chart keeps in a file. */
export type LongText = (text: string) => string

const LINE_WIDTH = 110

const pad = (indent: number): string => ' '.repeat(indent)

/** Resolves the choices at the top of a tree into one piece for each outcome. */
const piecesOf = (tree: Tree | undefined, write: (tree: Settled) => string, tests: readonly Test[] = []): Piece[] => {
  if (tree === undefined) return []
  if (tree.type !== 'choice') return [{ tests, text: write(tree) }]
  const condition = SWITCHES[tree.by] ?? tree.by
  const implied = SWITCHES[IMPLIES[tree.by] ?? '']
  const needed = tests.filter((test) => test.condition !== implied)
  return [
    ...piecesOf(tree.on, write, [...needed, { condition, holds: true }]),
    ...piecesOf(tree.off, write, [...tests, { condition, holds: false }]),
  ]
}

/** The plain value of a tree without choices, marks or long texts. */
const constantOf = (tree: Tree): Json | undefined => {
  if (tree.type === 'choice') return undefined
  if (tree.type === 'scalar') return markOf(tree.value) || String(tree.value).includes('\n') ? undefined : tree.value
  const entries = tree.type === 'list' ? [...tree.items.entries()] : tree.entries
  const constants = entries.map(([key, item]) => [key, markOf(key) ? undefined : constantOf(item)] as const)
  if (constants.some(([, value]) => value === undefined)) return undefined
  return (tree.type === 'list' ? constants.map(([, value]) => value) : Object.fromEntries(constants)) as Json
}

/** A constant in brackets if it fits on the line, as the kustomize source writes it. */
const oneLine = (tree: Tree, column: number): string | undefined => {
  const constant = constantOf(tree)
  if (constant === undefined) return undefined
  const text = toYaml(constant, { flow: tree.type !== 'scalar' }).trim()
  return tree.type === 'scalar' || (!text.includes('\n') && column + text.length <= LINE_WIDTH) ? text : undefined
}

/** Writes a scalar that is no constant. `head` is its key or dash with the indentation. */
const markedText = (head: string, { value }: Of<'scalar'>, indent: number, longText: LongText): string => {
  const mark = markOf(value)
  const margin = pad(indent)
  const ifSet = (expression: string, line: string): string =>
    `${margin}{{- with ${expression} }}\n${line}\n${margin}{{- end }}\n`
  if (mark === undefined) return `${head} ${longText(String(value))}\n`
  if (mark.type === 'template') return `${head} ${mark.text}\n`
  if (mark.type === 'optional' && mark.pipe === 'quote .') return ifSet(mark.expression, `${head} {{ quote . }}`)
  if (mark.type === 'optional') return ifSet(mark.expression, `${head} {{- ${mark.pipe} | nindent ${indent + 2} }}`)
  if (mark.type === 'spread') return ifSet(mark.expression, `${margin}{{- ${mark.pipe} | nindent ${indent} }}`)
  if (mark.type !== 'block') throw new Error(`A mark of type ${mark.type} belongs on a key, not on a value.`)
  if (head === '') return `${margin}{{- ${mark.expression} | nindent ${indent} }}\n`
  return `${head} {{- ${mark.expression} | nindent ${indent + 2} }}\n`
}

const valueText = (head: string, tree: Settled, indent: number, longText: LongText): string => {
  const short = oneLine(tree, head.length + 1)
  if (short !== undefined) return `${head} ${short}\n`
  if (tree.type === 'scalar') return markedText(head, tree, indent, longText)
  if (tree.type === 'list') {
    const margin = indent + 2
    const write = (item: Settled): string => valueText(`${pad(margin)}-`, item, margin, longText)
    const pieces = tree.items.flatMap((item) => piecesOf(item, write))
    return `${head}\n${conditionalText(pieces, pad(margin))}`
  }
  const lines = mappingText(tree, indent + 2, longText)
  // A list item starts on the line of its dash, unless it starts with a template action.
  return head.endsWith('-') && !lines.trimStart().startsWith('{{')
    ? `${head} ${lines.trimStart()}`
    : `${head}\n${lines}`
}

/** Writes the entries of a mapping. */
export const mappingText = ({ entries }: Of<'mapping'>, indent: number, longText: LongText): string => {
  const pieces = entries.flatMap(([key, tree]) => {
    const mark = markOf(key)
    const name = mark?.type === 'conditional' ? mark.key : key
    const head = mark?.type === 'inline' ? '' : `${pad(indent)}${toYaml(name).trim()}:`
    const tests = mark?.type === 'conditional' ? [{ condition: mark.condition, holds: mark.holds }] : []
    return piecesOf(tree, (side) => valueText(head, side, indent, longText), tests)
  })
  return conditionalText(pieces, pad(indent))
}

/** Writes one object as a YAML document, in a piece for each set of switches under which it exists. */
export const documentPieces = (tree: Tree, longText: LongText): Piece[] =>
  piecesOf(tree, (side) => `---\n${mappingText(side as Of<'mapping'>, 0, longText)}`)
