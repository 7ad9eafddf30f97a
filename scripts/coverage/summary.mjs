const sum = (files, field) => files.reduce((total, file) => total + file[field], 0)

/**
 * One line of text for each package.
 *
 * @param files `{ file, covered, total }` for each source file, with its path from the root and its numbers of lines
 */
export function summary(files) {
  const nameOf = ({ file }) => file.split('/')[1]
  return [...new Set(files.map(nameOf))].sort().map((name) => {
    const own = files.filter((file) => nameOf(file) === name)
    const [covered, total] = [sum(own, 'covered'), sum(own, 'total')]
    const percent = ((100 * covered) / total).toFixed(1)
    return `${name.padEnd(10)} ${percent.padStart(5)}%  ${covered} of ${total} lines`
  })
}
