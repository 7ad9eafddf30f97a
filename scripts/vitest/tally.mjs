import { relative } from 'node:path'

const MAX_FRAMES = 4
const MAX_ERROR_LENGTH = 400

/**
 * Describes an unhandled rejection or an uncaught exception in one line, because the summary of CI keeps no more. The test is
 * the one that was running at the time, which need not be the one that caused the error.
 */
export function describeUnhandled({ message, stack, VITEST_TEST_PATH: path, VITEST_TEST_NAME: test }, root) {
  const place = [path && relative(root, path), test].filter(Boolean).join(' > ')
  const frames = (String(stack).match(/^\s+at .*/gm) ?? []).slice(0, MAX_FRAMES)
  const parts = [`${place && `${place}: `}unhandled error: ${message}`, ...frames]
  return parts.map((part) => part.replaceAll(`${root}/`, '').replace(/\s+/g, ' ').trim()).join(' | ')
}

/** The end of a long log is often all that is kept, so a failed test's line also says why it failed. */
function describeError({ message, actual, stack }) {
  const place = /[\w.-]+\.test\.\w+:\d+/.exec(stack)?.[0]
  const parts = [place, message, actual && `received ${actual}`]
  return parts.filter(Boolean).join(' | ').replace(/\s+/g, ' ').slice(0, MAX_ERROR_LENGTH)
}

/**
 * The end of a test run in plain lines.
 *
 * @param outcomes `{ name, state, reason?, error? }` for each test, and for each error outside of one
 * @returns the lines to print, the last of them `N passed, N failed, N skipped`, and whether the run is good
 */
export function tally(outcomes) {
  const of = (...states) => outcomes.filter(({ state }) => states.includes(state))
  const skipped = of('skipped').filter(({ reason }) => reason)
  const unexplained = of('skipped').filter(({ reason }) => !reason)
  const passed = of('passed').length
  // A test that is still pending when the run is over went down with its process.
  const broken = of('failed', 'pending')
  const failed = broken.length + unexplained.length
  return {
    lines: [
      ...skipped.map(({ name, reason }) => `skipped: ${name}: ${reason}`),
      ...unexplained.map(({ name }) => `skipped: ${name}: no reason given, so it counts as failed`),
      ...broken.map(({ name, error }) => `failed: ${name}${error ? ` | ${describeError(error)}` : ''}`),
      `${passed} passed, ${failed} failed, ${skipped.length} skipped`,
    ],
    good: failed === 0 && passed > 0,
  }
}
