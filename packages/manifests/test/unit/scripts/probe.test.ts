import { spawnSync } from 'node:child_process'
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, describe, expect, test } from 'vitest'
import { otherScriptFiles, SCRIPTS, SHELLS } from './shells.js'

let folder: string
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'switchmaster-probe-'))
  mkdirSync(join(folder, 'run/auth'), { recursive: true })
  writeFileSync(join(folder, 'redis-cli'), '#!/bin/sh\nprintf "%s" "$SAYS"\nprintf "%s" "$COMPLAINS" >&2\n', {
    mode: 0o755,
  })
})
afterEach(() => rmSync(folder, { recursive: true, force: true }))

/** What the command line prints of the server's answer, and of its own troubles. */
interface Heard {
  readonly says?: string
  readonly complains?: string
}

describe.each(SHELLS.map((command) => [command.join(' '), command] as const))('in %s', (_, [command, ...first]) => {
  const alive = (script: string, argument: string, { says = '', complains = '' }: Heard): boolean =>
    spawnSync(command, [...first, script, argument], {
      env: {
        PATH: `${folder}:${process.env.PATH}`,
        RUN_DIR: join(folder, 'run'),
        POD_NAME: 'redis-0',
        POD_IP: '10.0.0.1',
        SCRIPTS: join(script, '..'),
        SAYS: says,
        COMPLAINS: complains,
      },
    }).status === 0
  const base = (heard: Heard): boolean => alive(`${SCRIPTS}probe.sh`, 'alive', heard)
  const classic = otherScriptFiles().find((file) => file.endsWith('/alive.sh')) ?? ''

  test.each([
    'PONG',
    'LOADING Redis is loading the dataset in memory',
    'MISCONF Redis is configured to save RDB snapshots, but it is currently unable to persist to disk.',
    'NOAUTH Authentication required.',
    'ERR max number of clients reached',
  ])('a server that answers %j is alive', (says) => {
    expect([base({ says }), alive(classic, '6379', { says })]).toEqual([true, true])
  })

  test('one that nobody can talk to is not', () => {
    expect(base({})).toBe(false)
    const complains = 'Could not connect to Redis at 127.0.0.1:6379: Connection refused'
    expect([base({ complains }), alive(classic, '6379', { complains })]).toEqual([false, false])
  })

  test('one that dislikes a certificate is', () => {
    expect(base({ complains: 'Could not connect to Redis at 127.0.0.1:6379: SSL_connect failed: expired' })).toBe(true)
    expect(base({ complains: 'Error: Server closed the connection' })).toBe(true)
  })

  test.each(['sentinel-0', 'redis-0'])('a pod %s that waits is not ready, and says what for', (name) => {
    const wait = '. "$SCRIPTS/lib.sh"; log_once "WAITING: for a master"; mark_waiting'
    const { status, stdout } = spawnSync(
      command,
      [...first, '-c', `{ ${wait}; } >/dev/null; exec "$0" "$@"`, command, ...first, `${SCRIPTS}probe.sh`, 'ready'],
      {
        encoding: 'utf8',
        env: { PATH: `${folder}:${process.env.PATH}`, RUN_DIR: join(folder, 'run'), POD_NAME: name, SCRIPTS },
      },
    )
    expect({ status, stdout }).toEqual({ status: 1, stdout: 'WAITING: for a master\n' })
  })
})
