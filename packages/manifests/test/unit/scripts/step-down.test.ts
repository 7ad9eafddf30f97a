import { describe, expect, test } from 'vitest'
import { SHELLS, shell } from './shells.js'

const ME = '10.0.0.10:6379'
const OTHER = '10.0.0.11:6379'

/** INFO replication of a server that was promoted: the history it comes from, and the first byte that it lacks of that. */
const promoted = (past: string, lacks: number): string =>
  [
    'role:master',
    'master_replid:new',
    `master_replid2:${past}`,
    'master_repl_offset:900',
    `second_repl_offset:${lacks}`,
    '',
  ].join('\r\n')

describe.each(SHELLS.map((command) => [command.join(' '), command] as const))('in %s', (_, command) => {
  const truth = (parts: readonly string[], text: string, input = ''): string[] =>
    shell(command, parts, `yes() { if "$@"; then echo yes; else echo no; fi; }\n${text}`, { input }).trim().split('\n')

  test('a master continues another one whose replica it was, and of which it has everything', () => {
    const continues = (info: string): string[] =>
      truth(['core', 'core-discovery'], 'yes continues_history old 120', info)
    expect(continues(promoted('old', 121))).toEqual(['yes'])
    expect(continues(promoted('old', 120))).toEqual(['no'])
    expect(continues(promoted('another', 500))).toEqual(['no'])
    expect(continues('role:slave\r\nmaster_replid:old\r\nmaster_replid2:old\r\nsecond_repl_offset:500\r\n')).toEqual([
      'no',
    ])
    expect(continues('')).toEqual(['no'])
  })

  test('a master is replaced by a newer epoch alone, and only if it was named itself', () => {
    const looks = (...named: readonly string[]): string[] =>
      truth(
        ['lib', 'redis-state'],
        `SELF=redis-0; accept_writes() { :; }; address_of() { echo ${ME}; }\n${named.map((one) => `yes check_replaced ${one}`).join('\n')}`,
      )
    expect(looks(`${ME} 4`, `${OTHER} 4`, `${OTHER} 5`)).toEqual(['no', 'no', 'yes'])
    // Just promoted: the sentinels still name the master before it.
    expect(looks(`${OTHER} 4`, `${OTHER} 4`, `${ME} 5`, `${OTHER} 4`)).toEqual(['no', 'no', 'no', 'no'])
  })

  test('a replaced master follows who has all that it had, and else accepts no more writes', () => {
    const stepsDown = (info: string, followed = `10.0.0.12:6379=900 ${OTHER}=120 `): string =>
      shell(
        command,
        ['lib', 'core-discovery', 'redis-state'],
        `log() { :; }; log_once() { :; }; node_replid=old node_replica_offsets='${followed}'
        refuse_writes() { echo 'refuses writes'; }
        replication_of() { printf '%s' "$INFO_TEXT"; }
        ask_self() { if [ $# = 0 ]; then cat >&3; elif [ "$1" = ROLE ]; then echo master; else echo "$*" >&3; echo OK; fi; }
        step_down ${OTHER} 3>&1`,
        { env: { INFO_TEXT: info } },
      )
    expect(stepsDown(promoted('old', 121))).toBe('REPLICAOF 10.0.0.11 6379\n')
    expect(stepsDown(promoted('old', 100))).toBe('refuses writes\n')
    expect(stepsDown(promoted('another', 500))).toBe('refuses writes\n')
    expect(stepsDown(promoted('old', 121), '')).toBe('refuses writes\n')
  })

  test('a master that is told twice to accept nothing more accepts writes again as it did before', () => {
    const server = `folder=$(mktemp -d); trap 'rm -r "$folder"' EXIT; echo 2 >"$folder/least"; deaf=''
      ask_self() {
        [ -z "$deaf" ] || return 124
        case $2 in GET) echo "$3"; cat "$folder/least" ;; SET) echo "$4" >"$folder/least"; echo OK ;; esac
      }`
    expect(
      truth(
        ['lib', 'core-switchover'],
        `${server}
        deaf=yes; yes refuse_writes; deaf=''
        yes refuse_writes; yes refuse_writes; cat "$folder/least"
        deaf=yes; accept_writes; deaf=''
        accept_writes; cat "$folder/least"`,
      ),
    ).toEqual(['no', 'yes', 'yes', '1000', '2'])
  })
})
