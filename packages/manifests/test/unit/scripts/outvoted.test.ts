import { describe, expect, test } from 'vitest'
import { SHELLS, shell } from './shells.js'

const [OLD, NEW, OTHER] = ['10.0.0.10:6379', '10.0.0.11:6379', '10.0.0.12:6379']
const names = (sentinel: number, address: string, epoch: number): string =>
  `sentinel sentinel-${sentinel} names ${address} ${epoch}`

/** What a sentinel that names OLD at epoch 7 makes of what the others say. */
const outvoted = (command: (typeof SHELLS)[number], facts: readonly string[]): string =>
  shell(
    command,
    ['sentinel-state'],
    `majority() { echo 2; }
    name_of() { [ "$1" != ${NEW} ] || echo redis-1; }
    outvoting_master ${OLD} 7 "$(cat)"`,
    { input: facts.join('\n') },
  ).trim()

describe.each(SHELLS.map((command) => [command.join(' '), command] as const))('in %s', (_, command) => {
  test.each([
    ['all others name another master at its own epoch', [names(1, NEW, 7), names(2, NEW, 7)], NEW],
    ['they do at a newer one', [names(1, NEW, 8), names(2, NEW, 9)], NEW],
    ['they have not heard of the failover that it leads', [names(1, NEW, 6), names(2, NEW, 6)], ''],
    ['only one of them does', [names(1, NEW, 7), names(2, OLD, 7)], ''],
    ['one is silent', [names(1, NEW, 7), 'sentinel sentinel-2 silent'], ''],
    ['they disagree', [names(1, NEW, 7), names(2, OTHER, 7)], ''],
    ['theirs is an address that no pod has any more', [names(1, OTHER, 7), names(2, OTHER, 7)], ''],
  ])('%s', (_title, facts, expected) => {
    expect(outvoted(command, facts)).toBe(expected)
  })

  test('a sentinel that cannot be asked is asked again, and one that is outvoted in two looks ends', () => {
    const looks = (fact: string, times: number): string =>
      shell(
        command,
        ['sentinel-state'],
        `SELF=sentinel-0 MASTER_NAME=mymaster; log() { :; }; ask_self() { echo "$1"; }; gather() { :; }; outvoting_master() { echo ${NEW}; }
        sentinel_fact() { echo '${fact}'; }
        ${'restart_if_outvoted; '.repeat(times)}`,
      )
    expect(looks('', 2)).toBe('')
    expect(looks(names(0, OLD, 7), 1)).toBe('')
    expect(looks(names(0, OLD, 7), 2)).toBe('SHUTDOWN\n')
    expect(looks('sentinel sentinel-0 unknowing', 1)).toBe('')
    expect(looks('sentinel sentinel-0 unknowing', 2)).toBe('SHUTDOWN\n')
  })

  const pods = [`redis redis-0 ${NEW} serves master 1 9 - -`, `redis redis-1 ${OLD} serves slave 1 9 up ${NEW}`]
  test.each([
    ['a majority of the pods uses the master', pods, 'sentinel config-epoch mymaster 7\n'],
    ['only a minority does', pods.slice(0, 1), ''],
    ['another sentinel knows the master', [...pods, names(1, NEW, 5)], ''],
  ])('the epochs after a removal, if %s', (_title, facts, expected) => {
    const text = `MASTER_NAME=mymaster REPLICAS=3 file=$(mktemp); trap 'rm "$file"' EXIT
      echo 'sentinel current-epoch 7' >"$file"; epochs_after_removal ${NEW} "$file" "$(cat)"`
    expect(shell(command, ['sentinel-state'], text, { input: facts.join('\n') })).toBe(
      `sentinel current-epoch 7\n${expected}`,
    )
  })
})
