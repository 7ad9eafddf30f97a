import { toYaml } from '../yaml.js'
import { meaningOf } from './marks.js'
import type { Tree } from './superpose.js'

type Of<T extends Tree['type']> = Extract<Tree, { type: T }>

/** What the text of a template needs beside the tree. */
export interface Writing {
  /** The condition of a switch, as a template has it behind `if`. */
  readonly condition: (name: string) => string
  /** The template that stands for a long text, which the chart keeps in a file. */
  readonly longText: (text: string) => string
}

const pad = (indent: number): string => ' '.repeat(indent)

const negated = (condition: string): string => (condition.includes(' ') ? `not (${condition})` : `not ${condition}`)

/** The part of the template for a choice; `write` writes one side of it. */
const choice = ({ by, on, off }: Of<'choice'>, { condition }: Writing, write: (tree: Tree) => string): string => {
  const when = condition(by)
  if (on === undefined) return off === undefined ? '' : `{{- if ${negated(when)} }}\n${write(off)}{{- end }}\n`
  return `{{- if ${when} }}\n${write(on)}${off === undefined ? '' : `{{- else }}\n${write(off)}`}{{- end }}\n`
}

const scalar = ({ value }: Of<'scalar'>, { longText }: Writing): string => {
  const meaning = meaningOf(value)
  if (meaning.type === 'template') return meaning.template
  return typeof value === 'string' && value.includes('\n') ? longText(value) : toYaml(value).trim()
}

const entry = (key: string, tree: Tree, indent: number, writing: Writing): string => {
  const head = `${pad(indent)}${toYaml(key).trim()}:`
  switch (tree.type) {
    case 'choice':
      return choice(tree, writing, (side) => entry(key, side, indent, writing))
    case 'mapping':
      return tree.entries.length === 0 ? `${head} {}\n` : `${head}\n${mapping(tree, indent + 2, writing)}`
    case 'list':
      return `${head}\n${tree.items.map((item) => element(item, key, indent + 2, writing)).join('')}`
    case 'scalar': {
      const meaning = meaningOf(tree.value)
      if (meaning.type === 'optional')
        return `{{- with ${meaning.value} }}\n${head} {{- ${meaning.written} | nindent ${indent + 2} }}\n{{- end }}\n`
      if (meaning.type === 'spread') return `{{- with ${meaning.value} }}{{ toYaml . | nindent ${indent} }}{{ end }}\n`
      return `${head} ${scalar(tree, writing)}\n`
    }
    default:
      return tree satisfies never
  }
}

const element = (tree: Tree, key: string, indent: number, writing: Writing): string => {
  switch (tree.type) {
    case 'choice':
      return choice(tree, writing, (side) => element(side, key, indent, writing))
    case 'mapping':
      return `${pad(indent)}- ${mapping(tree, indent + 2, writing).trimStart()}`
    case 'list':
      throw new Error(`${key} is a list of lists, which no manifest has.`)
    case 'scalar':
      return `${pad(indent)}- ${scalar(tree, writing)}\n`
    default:
      return tree satisfies never
  }
}

const isAlwaysThere = (tree: Tree): boolean =>
  tree.type !== 'choice' && !(tree.type === 'scalar' && /optional|spread/.test(meaningOf(tree.value).type))

/** The template of a whole object, with the line in front of it that sets it apart from others. */
export const documentText = (tree: Tree, writing: Writing): string =>
  tree.type === 'choice'
    ? choice(tree, writing, (side) => documentText(side, writing))
    : `---\n${mapping(tree as Of<'mapping'>, 0, writing)}`

/** The lines of a mapping. What is always there comes first: in a list it stands on the line of the dash. */
export const mapping = ({ entries }: Of<'mapping'>, indent: number, writing: Writing): string => {
  const first = entries.findIndex(([, tree]) => isAlwaysThere(tree))
  const inOrder = first <= 0 ? entries : [...entries.slice(first, first + 1), ...entries.toSpliced(first, 1)]
  return inOrder.map(([key, tree]) => entry(key, tree, indent, writing)).join('')
}
