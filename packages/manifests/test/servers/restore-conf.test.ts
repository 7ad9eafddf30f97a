import { once } from 'node:events'
import { mkdtempSync, rmSync } from 'node:fs'
import { type AddressInfo, createServer } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest'
import { SHELLS, shell } from '../unit/scripts/shells.js'

/** Starts a server with `hz 10`. `edit` changes that in the file as an operator would, and `demote` acts as Sentinel does. */
const HELPERS = `CONF=$RUN_DIR/offline.conf STATE_DIR=$RUN_DIR
  trap 'kill -9 $offline_pid' EXIT
  log() { :; }
  send() { ask_offline "$@" | grep -q ^OK || exit; }
  edit() { set_directive hz "$1"; }
  demote() { send REPLICAOF $MASTER; send CONFIG REWRITE; }
  start_offline_server "dir $RUN_DIR" 'hz 10'
  await_offline_load`

const successor = createServer((socket) => socket.destroy())
beforeAll(() => once(successor.listen(0, '127.0.0.1'), 'listening'))
afterAll(() => void successor.close())

describe.each(SHELLS.map((command) => [command.join(' '), command] as const))('in %s', (_, command) => {
  const settingsAfter = (beforeStop: string, duringStop: string): string[] => {
    const RUN_DIR = mkdtempSync(join(tmpdir(), 'switchmaster-conf-'))
    onTestFinished(() => rmSync(RUN_DIR, { recursive: true, force: true }))
    const env = { RUN_DIR, MASTER: `127.0.0.1 ${(successor.address() as AddressInfo).port}` }
    const script = `${HELPERS}; ${beforeStop}; remember_conf; ${duringStop}; restore_conf; cat "$CONF"`
    const text = shell(command, ['core', 'core-data', 'supervise-conf'], script, { env })
    return (text.match(/^(hz .*|replicaof|replica-priority|min-replicas-to-write)/gm) ?? []).sort()
  }

  test.each([
    ['a switchover', 'send CONFIG SET replica-priority 0; demote', ['replicaof']],
    ['a switchover without the priority 0', 'demote', ['replicaof']],
    ['a repeated rewrite without the priority 0', 'demote; restore_conf; demote', ['replicaof']],
    ['a rewrite while writes are refused', 'send CONFIG SET min-replicas-to-write 1000; send CONFIG REWRITE', []],
  ])('an edit before the stop survives %s', (_, duringStop, role) => {
    expect(settingsAfter('send CONFIG REWRITE; edit 20', duringStop)).toEqual(['hz 20', ...role])
  })

  test.each([
    ['after a switchover', 'send CONFIG REWRITE; edit 20', 'demote; restore_conf'],
    ['with a new replicaof line', 'edit 20', 'set_directive replicaof "$MASTER"'],
  ])('an edit during the stop is kept %s', (_, beforeStop, duringStop) => {
    expect(settingsAfter(beforeStop, `${duringStop}; edit 30`)).toEqual(['hz 30', 'replicaof'])
  })
})
