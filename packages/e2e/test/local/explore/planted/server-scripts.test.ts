import { rename, rm, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { expect, test } from 'vitest'
import type { RuleId } from '../../../../src/checks/mixed/verdict.js'
import { copyScripts, HOOK, SUPERVISOR, shippedScripts } from '../../../../src/clusters/local/server-scripts.js'
import type { Fault } from '../../../../src/faults/fault.js'
import { DEFAULT_CLIENT } from '../../../../src/recording/client-options.js'
import { drawPlanWithHooks } from '../../../../src/suites/explore/plan/draw.js'
import { withDurability } from '../../../../src/suites/explore/plan/durable.js'
import { copyWith } from './copy.js'

type Result = typeof import('../../../../src/suites/explore/result.js')

interface ScriptDefect {
  readonly name: string
  readonly rule: RuleId
  readonly file: string
  /** This replaces the script, which it can still run as `original`. */
  readonly text: string
  readonly faults: readonly Fault[]
}

/** Runs the leader's real hook, and then this code. */
const afterHook = (code: string): string => `
original "$@"
[ "$1" = +selected-slave ] || exit 0
set -- $2
old="$SWITCHMASTER_CLI -h $7 -p $8" new="$SWITCHMASTER_CLI -h $3 -p $4"
${code}
exit 0`

const failover: Fault = { kind: 'failover', by: 'sentinel-0' }

const DEFECTS: readonly ScriptDefect[] = [
  {
    name: 'the hook leaves a master paused',
    rule: 'leftPaused',
    file: HOOK,
    // The real hook must not run, because it would demote the paused master and release it.
    text: `original() { :; }${afterHook('$old CLIENT PAUSE 20000 WRITE')}`,
    faults: [failover],
  },
  {
    name: 'the hook makes a second master',
    rule: 'secondMaster',
    file: HOOK,
    text: afterHook('sleep 1; $old REPLICAOF NO ONE'),
    faults: [failover],
  },
  {
    name: 'the second run of the hook discards writes',
    rule: 'losses',
    file: HOOK,
    text: afterHook('mkdir has-run || $new DEL multi'),
    faults: [{ kind: 'repeat-hook', afterMs: 2000 }, failover],
  },
  {
    name: 'the supervisor restarts a master at once',
    rule: 'durableLosses',
    file: SUPERVISOR,
    text: 'exec "$SWITCHMASTER_SERVER" "$@"',
    faults: [{ kind: 'kill', target: 'master', signal: 'SIGKILL', backAfterMs: 0 }],
  },
]

/** This seed is of the class `scripts`, and supplies the cluster's settings. */
const BASE = withDurability({ ...drawPlanWithHooks(30_000_000), client: DEFAULT_CLIENT }, true)

test.for(DEFECTS)(
  'the explorer notices that $name',
  { timeout: 300_000 },
  async (defect, { signal, onTestFinished }) => {
    const copy = await copyWith({ changes: [] })
    onTestFinished(() => rm(copy, { recursive: true }))
    const scripts = join(copy, 'e2e/dist/server-scripts')
    await copyScripts(shippedScripts(), scripts)
    await rename(join(scripts, defect.file), join(scripts, 'original'))
    await writeFile(
      join(scripts, defect.file),
      `#!/bin/sh\noriginal() { '${scripts}/original' "$@"; }\n${defect.text}\n`,
    )
    const { playAndJudge } = (await import(
      pathToFileURL(join(copy, 'e2e/dist/suites/explore/result.js')).href
    )) as Result
    const steps = defect.faults.map((fault, index) => ({ atMs: 1000 + 100 * index, fault }))
    const result = await playAndJudge({ ...BASE, steps, lastsMs: 5000 }, join(copy, 'run'), signal)
    expect(result).toMatchObject({ verdict: { broken: expect.arrayContaining([defect.rule]) } })
  },
)
