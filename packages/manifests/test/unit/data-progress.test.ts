import { expect, test } from 'vitest'
import { trackProgress } from '../../src/cluster/data-progress.js'
import { doing } from '../../src/operate/steps.js'

const HOUR_S = 3_600

const loading = (bytes: number): string => `not ready: loading its data (${bytes} of 9999 bytes)\n`
const rewriting = (keys: number): string => `not ready: incomplete files: rewriting its AOF (${keys} of 9999 keys)\n`

/** Waits for a pod that is ready after an hour. */
const wait = async (textAt: (second: number) => string, timeoutMs?: number) => {
  const seen = { seconds: 0, reads: 0, lines: [] as string[] }
  const sleep = async (ms: number): Promise<void> => {
    seen.seconds += ms / 1_000
  }
  const clock = { now: () => seen.seconds * 1_000, sleep }
  const work = trackProgress(clock, async () => {
    seen.reads++
    return [['redis-2', textAt(seen.seconds)]]
  })
  const steps = doing((line) => seen.lines.push(line), timeoutMs, new AbortController().signal, clock)
  const code = await steps
    .until('ready', async () => (seen.seconds < HOUR_S ? 'one pod' : undefined), work)
    .catch((error) => error.code)
  return { ...seen, code }
}

test('a wait outlasts a resync that advances, and reads its progress every ten seconds', async () => {
  const { lines, ...rest } = await wait((second) => (second < 2_000 ? loading(second) : rewriting(second - 2_000)))
  expect(rest).toEqual({ code: undefined, seconds: HOUR_S, reads: 359 })
  expect(lines).toContain('waiting until ready: one pod; redis-2 is rewriting its AOF (10 of 9999 keys)')
})

test.each<[string, (second: number) => string, number]>([
  ['stalls', (second) => loading(Math.min(second, 100)), 700],
  ['starts over again and again', (second) => loading(second % 100), 690],
  ['shows no progress', () => 'not ready: no reply', 600],
])('a wait ends if the pod %s', async (_, textAt, seconds) => {
  expect(await wait(textAt)).toMatchObject({ code: 'NOT_READY', seconds })
})

test("the user's own timeout is a fixed limit", async () => {
  expect(await wait(loading, 60_000)).toMatchObject({ code: 'NOT_READY', seconds: 60 })
})
