import { execFile } from 'node:child_process'
import { existsSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { afterEach, beforeEach, describe, expect, test } from 'vitest'
import { SCRIPTS, SHELLS } from '../unit/scripts/shells.js'

/** `serve` starts a server on the files as they are, and `crash` kills it. `age` dates the AOF back, as unpacking a backup does. */
const HELPERS = `set -u
  . "$SCRIPTS/core.sh"; . "$SCRIPTS/core-data.sh"
  RUN_DIR=$PWD STATE_DIR=$PWD/state SELF=self
  trap stop_offline_server EXIT
  ask_redis() { shift; ask_offline "$@"; }
  # These few keys load at once, so the scripts may poll sooner.
  sleep() { command sleep 0.03; }
  send() { ask_offline "$@" >/dev/null; }
  serve() { start_offline_server "$(cat files.conf)" "appendonly $1" 'appendfsync always'; await_offline_load; }
  crash() { kill -9 "$offline_pid"; wait "$offline_pid" 2>/dev/null; offline_pid=''; }
  age() { find 'my data' -name 'log*' -exec touch -t 202001010000 {} +; }
  convert() { printf '%s\\n' 'include files.conf' 'include access.conf' "appendonly $1" >redis.conf; convert_persistence redis.conf; }
  show() { serve "$1"; echo "value=$(ask_offline GET key)"; crash; }
  is_redis_6 || echo 'appenddirname parts' >>files.conf`

const FILES = 'dir "my data"\ndbfilename snapshot\nappendfilename log\nrename-command SET PUT\n'
const ACCESS = 'requirepass secret\naclfile missing.acl\ntls-port 1\nreplicaof 127.0.0.1 1\nrename-command CONFIG ""\n'
const ONLY_RDB = 'serve no; send PUT key new; send SAVE; crash'
const STALE_RDB = 'convert yes; serve yes; send PUT key old; send SAVE; send PUT key new; crash'
const STALE_AOF =
  'convert yes; serve yes; send PUT key old; send CONFIG SET appendonly no; send PUT key new; track_source_before_stop; send SAVE; crash'
const BACKUP = `convert yes; serve yes; send PUT key new; send SAVE; cp my*/snapshot backup; cp backup 'my data/copy'
  send PUT key mistake; crash; show yes >/dev/null`

let folder: string
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'switchmaster-aof-'))
  for (const name of ['my data', 'state']) mkdirSync(join(folder, name))
  writeFileSync(join(folder, 'files.conf'), FILES)
  writeFileSync(join(folder, 'access.conf'), ACCESS)
})
afterEach(() => rmSync(folder, { recursive: true, force: true }))

describe.each(SHELLS.map((command) => [command.join(' '), command] as const))('in %s', (_, [shell, ...options]) => {
  const run = async (script: string): Promise<string> => {
    const env = { PATH: process.env.PATH, SCRIPTS }
    const args = [...options, '-c', `${HELPERS}\n${script}`]
    const { stdout, stderr } = await promisify(execFile)(shell, args, { cwd: folder, env })
    expect(stderr).toBe('')
    return stdout
  }

  test('without a conversion, the server loads no data or old data', async () => {
    expect(await run(`${ONLY_RDB}; show yes; ${STALE_RDB}; show no`)).toBe('value=\nvalue=old\n')
  })

  test.each([
    ['only an RDB file', 'yes', ONLY_RDB],
    ['an AOF that CONFIG SET turned off', 'yes', STALE_AOF],
    ['an unfinished AOF', 'yes', `convert no; ${ONLY_RDB}; (cd my*; mkdir -p parts .converting/parts; : >log)`],
    [
      'a conversion that was interrupted',
      'yes',
      `${STALE_AOF}; (mv() { command mv "$@"; exit; }; convert yes) >/dev/null`,
    ],
    ['an unused AOF with new permissions', 'yes', `${STALE_AOF}; chmod -R g+r my*`],
    ['only an AOF', 'no', 'convert yes; serve yes; send PUT key new; crash'],
    ['an older RDB file', 'no', STALE_RDB],
    [
      "Redis 6.2's single file",
      'no',
      String.raw`convert yes; printf '%s\r\n' '*3' '$3' PUT '$3' key '$3' new >'my data/log'`,
    ],
  ])('with %s, appendonly %s converts the data once', async (_, setting, before) => {
    const output = await run(`${before}; convert ${setting} && convert ${setting} && show ${setting}`)
    expect(output.match(/converting|value=.*/g)).toEqual(['converting', 'value=new'])
    expect(existsSync(join(folder, 'my data/.converting'))).toBe(false)
  })

  test.each([
    ['yes', 'touch'],
    ['no', 'mkdir'],
  ])('with appendonly back at %s, the leftover of a killed conversion is removed', async (setting, create) => {
    expect(await run(`${create} 'my data/.converting'; convert ${setting} && ls -A 'my data'`)).toBe('')
  })

  test.each([
    ['a snapshot that ended after the last write', 'yes', `${STALE_RDB}; touch -t 203701010000 my*/snapshot`],
    ['a clean stop', 'yes', 'serve yes; send PUT key new; track_source_before_stop; send SAVE; crash; age'],
    ['a clock that was set back', 'yes', `${STALE_RDB}; convert yes; age`],
    ['an older AOF', 'no', STALE_AOF],
    ['a crash that followed CONFIG SET', 'no', STALE_AOF.replace('track_source_before_stop;', '')],
    [
      'an AOF that CONFIG SET turned on, and a snapshot that ended after it',
      'yes',
      `${STALE_RDB.replace('convert yes', 'convert no')}; touch my*/snapshot`,
    ],
    [
      'a stop while the AOF was loading',
      'yes',
      `${STALE_RDB}; touch my*/snapshot; ask_redis() { echo loading:1; echo aof_enabled:0; }; track_source_before_stop`,
    ],
    ['a restore of an older AOF', 'yes', `${STALE_RDB}; age`],
    ['a restore of a snapshot', 'no', `${BACKUP}; cp backup 'my data/snapshot'`],
    ['a restore that keeps the date', 'no', `${BACKUP}; touch -t 202001010000 backup; mv backup 'my data/snapshot'`],
    ['a restore by another dbfilename', 'no', `${BACKUP}; echo 'dbfilename copy' >>files.conf`],
  ])('after %s, appendonly %s converts nothing', async (_, setting, before) => {
    const output = await run(`${before}; convert ${setting} && show ${setting}`)
    expect(output.match(/converting|value=.*/g)).toEqual(['value=new'])
  })

  test.each([
    ['no', 'yes'],
    ['yes', 'no'],
  ])('a failed write from appendonly %s to %s is reported, and the next attempt has the data', async (from, to) => {
    const output =
      await run(`convert ${from}; serve ${from}; send PUT key new; send SETRANGE big 9000000 x; [ ${from} = yes ] || send SAVE; crash
      (trap '' XFSZ; ulimit -f 32; convert ${to}) || echo refused
      convert ${to} && show ${to}`)
    expect(output).toMatch(/ERROR: cannot convert .*File too large.*\nrefused\n[\s\S]*value=new/)
  })

  test('every file that a conversion replaces is kept', async () => {
    const output = await run(`${STALE_RDB}; cp my*/snapshot before; convert no; convert yes
      cmp before my*/superseded/*/snapshot && ls my*/superseded | wc -l`)
    expect(output).toMatch(/kept in.*kept in.*\n2\n$/s)
  })

  test.each([
    ['the first rewrite', 'send CONFIG SET appendonly no; send SAVE', 'CONFIG SET appendonly yes', 'yes'],
    ['a later rewrite', 'send SAVE', 'BGREWRITEAOF', ''],
  ])('a crash during %s leaves files that are judged correctly', async (_, before, rewrite, isIncomplete) => {
    const output = await run(`convert yes; serve yes; send PUT key new; ${before}
      send CONFIG SET rdb-key-save-delay 60000000; send ${rewrite}
      timeout 20 sh -c 'until [ -e my*/temp-rewriteaof-* ]; do sleep 0.05; done'
      send PUT key newest; child=$(sed -n 's/.*rewriting started by pid //p' offline.log | tail -n 1); crash; kill -9 "$child"
      convert yes; echo "incomplete=$data_incomplete"`)
    expect(output).toContain(`incomplete=${isIncomplete}\n`)
  })

  test('a new file name that would hide the data is refused', async () => {
    const output = await run(
      `convert no; ${ONLY_RDB}; echo 'dbfilename other' >>files.conf; convert no || echo refused`,
    )
    expect(output).toMatch(/ERROR: the data is in .*snapshot, but the server would load other.*\nrefused/)
  })
})
