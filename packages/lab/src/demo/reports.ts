import type { WritesLostEvent } from '@switchmaster/client'
import { count } from '@switchmaster/e2e/internal'

export type Bounds = Pick<WritesLostEvent, 'atLeast' | 'atMost'>

export const showBounds = ({ atLeast, atMost }: Bounds): string =>
  atLeast === atMost ? count(atMost) : `${count(atLeast)}-${count(atMost)}`

export const sumOf = (reports: readonly Bounds[]): Bounds => ({
  atLeast: reports.reduce((sum, { atLeast }) => sum + atLeast, 0),
  atMost: reports.reduce((sum, { atMost }) => sum + atMost, 0),
})
