import { describe, expect, test } from 'vitest'
import { SHELLS, shell } from './shells.js'

const SERVICES = Object.fromEntries([0, 1, 2, 3, 4].map((index) => [`REDIS_${index}_SERVICE_HOST`, `10.0.0.${index}`]))

/** What redis-cli prints for a sentinel that knows these pods, the master first. */
const knows = (...pods: readonly number[]): string =>
  `10.0.0.${pods[0]}\n6379\n${pods.map((index) => `name\nany\nip\n10.0.0.${index}\nport\n6379\n`).join('')}`

const CONFIGURED = ['redis-1', 'redis-2']
const ALL = [...CONFIGURED, 'redis-3', 'redis-4']

describe.each(SHELLS.map((command) => [command.join(' '), command] as const))('in %s', (_, command) => {
  test.each([
    ['no spare that no sentinel knows', knows(0, 1, 2), true, CONFIGURED],
    ['the spares where one is a replica', knows(0, 1, 3), true, ALL],
    ['the spares where one is the master', knows(4, 0, 1), true, ALL],
    ['everybody where it is empty', knows(0, 1, 2), false, ALL],
  ])('before it serves, a pod asks %s', (_, ANSWER, hasData, asked) => {
    const script = `RUN_DIR=$(mktemp -d); trap 'rm -r "$RUN_DIR"' EXIT
      ask_sentinel() { cat >/dev/null; printf %s "$ANSWER"; }
      redis_fact() { echo "$1" >&3; }
      board_fact() { :; }; has_data() { ${hasData}; }; verdict_of() { echo 'peers first'; }
      confirm_verdict 3>&1`
    const printed = shell(command, ['lib', 'core-discovery', 'bootstrap'], script, {
      env: { ...SERVICES, ANSWER },
    })
    expect(printed.trim().split('\n').toSorted()).toEqual(asked)
  })
})
