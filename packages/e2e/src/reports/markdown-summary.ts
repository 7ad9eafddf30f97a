import { printableLine } from '../terminal/escape.js'
import { type Comparison, describeEntry } from './comparison.js'
import { wordOf } from './scenario-verdict.js'

/** A client may be named by its command line, with pipes, backticks and the like. */
const markdownText = (text: string): string => printableLine(text).replace(/[\\`*_[\]<>|&~$]/g, '\\$&')

const row = (cells: readonly string[]): string => `| ${cells.map(markdownText).join(' | ')} |`

/** The comparison as a table in Markdown. */
export const summaryOf = ({ scenarios, clients }: Comparison): string => {
  const cellOf = (entry: Parameters<typeof describeEntry>[0] | undefined): string =>
    entry === undefined ? '' : `${wordOf(entry.worst.verdict)}: ${describeEntry(entry)}`
  const rows = clients.map(({ name, entries }) => [name, ...scenarios.map((scenario) => cellOf(entries.get(scenario)))])
  return `${[['client', ...scenarios], ['', ...scenarios].map(() => '---'), ...rows].map(row).join('\n')}\n`
}
