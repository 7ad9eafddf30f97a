import { type Comparison, describeEntry, type Entry } from '../comparison.js'
import { wordOf } from '../scenario-verdict.js'
import { element, escaped } from './markup.js'
import { CLASSES, pageOf, tableOf } from './page.js'

const cellOf = (entry: Entry | undefined): string => {
  if (entry === undefined) return ''
  const { worst, runs } = entry
  const word = wordOf(worst.verdict)
  const link = element('a', { href: `${encodeURIComponent(worst.folder)}/report.html` }, escaped(describeEntry(entry)))
  const times = runs === 1 ? '' : element('span', { class: 'faint' }, ` (worst of ${runs})`)
  return `${element('strong', { class: CLASSES[word] }, word)}<br>${link}${times}`
}

/** Many runs on one page: a row for each client, a column for each scenario, and the way to each report. */
export const indexPage = ({ scenarios, clients }: Comparison): string =>
  pageOf(
    'Redis Sentinel clients under faults',
    element(
      'p',
      {},
      'Each cell shows the write downtime beyond the time without a master, then any acknowledged writes lost or ' +
        'executed twice. “No verdict” means that the run was inconclusive.',
    ),
    tableOf(
      ['Client', ...scenarios.map(escaped)],
      clients.map(({ name, entries }) => [
        escaped(name),
        ...scenarios.map((scenario) => cellOf(entries.get(scenario))),
      ]),
    ),
  )
