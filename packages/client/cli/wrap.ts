/** Text in lines of so many columns at most. A word that is longer has a line of its own. */
export const wrapped = (text: string, columns: number, indent = ''): string => {
  const lines: string[] = []
  let line = ''
  for (const word of text.split(/\s+/)) {
    if (line !== '' && line.length + 1 + word.length > columns - indent.length) {
      lines.push(line)
      line = word
    } else {
      line = line === '' ? word : `${line} ${word}`
    }
  }
  return [...lines, line].join(`\n${indent}`)
}

/** Where less is left beside the terms, what they mean stands below them. */
const LEAST_TEXT = 30

/** Terms and what they mean, side by side where there is room. */
export const definitions = (rows: ReadonlyArray<readonly [term: string, text: string]>, columns: number): string => {
  const width = 4 + Math.max(...rows.map(([term]) => term.length))
  const isNarrow = columns - width < LEAST_TEXT
  const indent = ' '.repeat(isNarrow ? 6 : width)
  return rows
    .map(([term, text]) => {
      const head = isNarrow ? `  ${term}\n${indent}` : `  ${term}`.padEnd(width)
      return `${head}${wrapped(text, columns, indent)}\n`
    })
    .join('')
}
