import type { ScheduleClass } from '../record.js'
import type { Verdict } from './verdict.js'

type Figures = Verdict['figures']

/** A schedule that has been judged. */
export interface Judged {
  readonly class: ScheduleClass
  readonly figures: Pick<Figures, 'lost' | 'reported'>
}

const hasReport = ({ figures }: Judged): boolean => figures.reported.atMost > 0

const share = (all: readonly Judged[], what: string, matches: (one: Judged) => boolean): readonly string[] => {
  const some = all.filter(matches).length
  return all.length === 0 ? [] : [`${some} of ${all.length} ${what} (${Math.round((100 * some) / all.length)}%)`]
}

/** How well the `writes-lost` reports of these schedules tell a loss from none, one line for each share. */
export const describePrecision = (schedules: readonly Judged[]): readonly string[] => [
  ...share(schedules.filter(hasReport), 'schedules with a report lost nothing', ({ figures }) => figures.lost === 0),
  ...share(
    schedules.filter((one) => one.class === 'healthy' || one.class === 'planned'),
    'healthy or planned schedules had a report',
    hasReport,
  ),
  ...share(
    schedules.filter(({ figures }) => figures.lost > 0),
    'schedules with a loss had an atLeast of half of it or more',
    ({ figures }) => 2 * figures.reported.atLeast >= figures.lost,
  ),
]
