/** About how many characters of a table fit across a phone. */
const PHONE = 48

/** Prose in a column of fewer characters is hard to read. */
const NARROWEST_PROSE = 20
const PADDING = 2

/** Figures are compared down a column, so a table of up to this many columns gets a smaller font instead of being stacked. */
const MAX_FIGURE_COLUMNS = 6

const textOf = ({ children }) => children.map(({ content }) => content).join('')
const longest = (texts) => Math.max(...texts.map(({ length }) => length))

/** The characters that a column needs, given its heading and then its cells. */
const widthOf = (texts) =>
  PADDING +
  Math.max(longest(texts.flatMap((text) => text.split(' '))), Math.min(longest(texts.slice(1)), NARROWEST_PROSE))

function prepare(tokens) {
  const cells = tokens.flatMap((token, index) =>
    /^t[hd]_open$/.test(token.type) ? [{ token, text: textOf(tokens[index + 1]) }] : [],
  )
  const columns = cells.filter(({ token }) => token.tag === 'th').map(() => [])
  for (const [index, { token, text }] of cells.entries()) {
    const column = columns[index % columns.length]
    if (column[0] && columns.length > 2) token.attrSet('data-label', column[0])
    column.push(text)
  }
  const width = columns.reduce((sum, column) => sum + widthOf(column), 0)
  const isFigures =
    columns.length <= MAX_FIGURE_COLUMNS &&
    columns
      .slice(1)
      .every(([, ...texts]) => texts.every((text) => /^\d\S*( \(\S+\))?$/.test(text.replaceAll('\u00a0', ''))))
  if (width > PHONE) tokens[0].attrSet('class', isFigures ? 'figures' : 'wide')
}

/** Marks the tables that do not fit a phone and labels their cells, so that prose.css can stack each row. */
export const stackWideTables = (md) => {
  md.core.ruler.push('wide-tables', ({ tokens }) => {
    let start
    for (const [index, { type }] of tokens.entries()) {
      if (type === 'table_open') start = index
      if (type === 'table_close') prepare(tokens.slice(start, index))
    }
  })
  // VitePress's own rule drops the class.
  md.renderer.rules.table_open = (tokens, index) => `<table tabindex="0"${md.renderer.renderAttrs(tokens[index])}>\n`
}
