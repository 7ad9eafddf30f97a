/** Breaks a text into lines of at most `width` characters, at its spaces. */
export const wrap = (text: string, width: number): readonly string[] => {
  const lines: string[] = []
  let line = ''
  for (const word of text.split(' ')) {
    const longer = line === '' ? word : `${line} ${word}`
    if (longer.length <= width || line === '') line = longer
    else {
      lines.push(line)
      line = word
    }
  }
  return [...lines, line]
}

/** Where less is left beside a term, what it means stands below it. */
const LEAST_TEXT = 30

/** `  --name NAME   what it means`: the term with all that is before the text, and the text. */
const DEFINITION = /^(\s*\S+(?: \S+)*? {2,})(\S.*)$/

const fitted = (line: string, columns: number): string => {
  if (line.length <= columns) return line
  const [, term = '', text = line.trim()] = DEFINITION.exec(line) ?? []
  const isBeside = columns - term.length >= LEAST_TEXT
  const indent = ' '.repeat(isBeside ? term.length : 4)
  const lines = wrap(text, columns - indent.length).join(`\n${indent}`)
  return isBeside ? `${term}${lines}` : `${term.trimEnd()}\n${indent}${lines}`
}

/** A text with terms and what they mean, in a terminal of so many columns; as it is where there is none. */
export const fit = (text: string, columns: number | undefined): string =>
  columns === undefined
    ? text
    : text
        .split('\n')
        .map((line) => fitted(line, columns))
        .join('\n')
