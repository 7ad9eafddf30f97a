import { describe, expect, test } from 'vitest'
import { SHELLS, shell } from './shells.js'

describe.each(SHELLS.map((command) => [command.join(' '), command] as const))('in %s', (_, command) => {
  /** When a pod closes the sentinels' connections. All times are tenths of a second. */
  const cutAt = (POD_NAME: string, startedAt: number, chosenUntil = 0, savingUntil = 0): number => {
    const script = `clock=${startedAt}
      date() { echo $((clock / 10)); }
      sleep() { case $1 in 0.*) clock=$((clock + \${1#0.})) ;; *) clock=$((clock + $1 * 10)) ;; esac; }
      ask_self() { echo rdb_bgsave_in_progress:$((clock < ${savingUntil})); echo $((clock < ${chosenUntil} ? 1 : 100)); }
      server_is_running() { :; }; service_reaches_self() { :; }; close_sentinel_links() { echo $clock; }
      refresh_sentinel_links`
    return Number(shell(command, ['lib', 'sentinel-links'], script, { env: { POD_NAME } }))
  }

  test.each([0, 9, 15, 29])('pods that start together, at %i, are never without the sentinels together', (at) => {
    const [first = 0, second = 0, third = 0] = [0, 1, 2].map((n) => cutAt(`redis-${n}`, at)).toSorted((a, b) => a - b)
    expect(Math.min(second - first, third - second)).toBeGreaterThanOrEqual(8)
    // minReadySeconds
    expect(third - at).toBeLessThan(150)
  })

  test('one that writes a snapshot waits for the end of that', () => {
    expect(cutAt('redis-1', 0, 0, 200)).toBeGreaterThanOrEqual(200)
  })

  test('one that a switchover has chosen waits for the end of that', () => {
    expect(cutAt('redis-1', 0, 200)).toBeGreaterThanOrEqual(200)
  })
})
