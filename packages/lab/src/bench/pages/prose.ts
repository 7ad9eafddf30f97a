import { wrap } from '@switchmaster/e2e/internal'

export const paragraph = (text: string, indent = ''): string =>
  wrap(text.replace(/\n\s*/g, ' '), 136).join(`\n${indent}`)

export const range = (values: readonly number[], digits: number): string =>
  `${Math.min(...values).toFixed(digits)} to ${Math.max(...values).toFixed(digits)}`
