import { execFileSync } from 'node:child_process'
import { readFile, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { HarnessError } from '../../base/errors.js'
import { judgeFolder } from '../../checks/mixed/judge.js'
import type { ScheduleVerdict } from '../../checks/mixed/verdict.js'
import { findRedisServer } from '../../clusters/local/binary.js'
import { readRecording } from '../../recording/read.js'
import { timeline } from '../../reports/schedule-timeline.js'
import { describeFigures, describeNotes } from '../../reports/schedule-verdict.js'
import { printableLine } from '../../terminal/escape.js'
import { duration } from '../../terminal/format.js'
import { outagesIn, rejectionsIn } from './checks/baseline.js'
import { TESTED } from './checks/check.js'
import { checkRound } from './checks/checks.js'
import { lateNotice } from './checks/late-notice.js'
import { describeLevel, growth, quietLevelOf } from './checks/resources.js'
import { resyncsIn, shortResyncs } from './checks/resyncs.js'
import type { FieldOptions } from './options.js'
import { eventsFor } from './plan.js'
import { type FieldEvidence, type Role, type Round, STEADY_TRAFFIC } from './record.js'
import { CLUSTER } from './run/cluster.js'
import { writeJson } from './run/folder.js'
import { runFieldTest } from './run/run.js'

const say = (line: string): void => void process.stdout.write(`${printableLine(line)}\n`)

/** Returns a function that prints findings under a label, and adds them to a list. */
const collectInto =
  (list: string[], label: string) =>
  (lines: readonly string[], where = ''): void => {
    for (const line of lines) say(`  ${label} ${line}`)
    list.push(...lines.map((line) => where + line))
  }

const describeRound = ({ rounds, observations }: FieldEvidence, round: Round): string => {
  const figures = (role: Role): string => {
    const outages = outagesIn(observations[role], STEADY_TRAFFIC, round).map(({ from, until }) => until - from)
    const outage = outages.length === 0 ? 'no outage' : `out for ${duration(Math.max(...outages))}`
    return `${role} ${outage}, ${rejectionsIn(observations[role], round).length} rejected`
  }
  const seconds = ((round.from - (rounds[0] ?? round).from) / 1000).toFixed(0)
  return `${seconds.padStart(5)} s  ${round.name.padEnd(20)}  ${figures('default')}; ${figures('ioredis')}`
}

/** Has the explorer's judge check one process, and returns its verdict. */
const judgePromises = async (report: string, role: Role): Promise<ScheduleVerdict> => {
  const folder = join(report, role)
  const verdict = await judgeFolder(folder)
  say(`${role}: ${[describeFigures(verdict), ...describeNotes(verdict)].join('; ')}`)
  if (!verdict.passed) await writeFile(join(folder, 'timeline.txt'), timeline(await readRecording(folder)).join('\n'))
  return verdict
}

/** The first sync of each replica is left out, because it precedes the data. */
const readResyncs = async (report: string): Promise<readonly number[]> => {
  const names = Array.from({ length: CLUSTER.replicas + 1 }, (_, index) => `redis-${index}.log`)
  const logs = await Promise.all(names.map((name) => readFile(join(report, name), 'utf8')))
  return logs.flatMap((log, index) => resyncsIn(log).slice(index === 0 ? 0 : 1))
}

/** Runs the field test, prints each violation when it is found, and resolves with whether there was none. */
export const field = async (options: FieldOptions, signal: AbortSignal): Promise<boolean> => {
  const { report, seed, network, clientOptions, hooks } = options
  const server = findRedisServer(options.server, process.env)
  const version = execFileSync(server, ['--version'], { encoding: 'utf8' }).split(' sha=')[0] ?? ''
  const supported = eventsFor(version)
  const events = options.events ?? supported
  const unsupported = events.find((name) => !supported.includes(name))
  if (unsupported) throw new HarnessError('OPTIONS_INVALID', `${version} does not support the event ${unsupported}.`)
  if (/ v=6\./.test(version))
    throw new HarnessError('OPTIONS_INVALID', 'The field test needs Redis 7.0 or later, or Valkey.')
  say(
    `${version}${hooks ? ' with the server scripts' : ''}, ${network} network, seed ${seed}, client options ${JSON.stringify(clientOptions)}`,
  )
  const violations: string[] = []
  const unmetConditions: string[] = []
  const found = collectInto(violations, 'FAIL')
  const foundUnmet = collectInto(unmetConditions, 'condition not met:')
  const onRound = (evidence: FieldEvidence, round: Round): void => {
    say(describeRound(evidence, round))
    const where = `round ${evidence.rounds.length - 1} (${round.name}): `
    found(checkRound(evidence, round), where)
    foundUnmet(lateNotice(evidence, round), where)
  }
  const evidence = await runFieldTest({ ...options, server, events }, onRound, signal)
  for (const role of TESTED) {
    const { failures, unmet } = await judgePromises(report, role)
    found(failures, `promises: ${role}: `)
    foundUnmet(unmet, `promises: ${role}: `)
    const levelIn = (rounds: readonly Round[]): string =>
      describeLevel(quietLevelOf(evidence.observations[role], rounds))
    say(`${role}: from ${levelIn(evidence.rounds.slice(0, 1))} to ${levelIn(evidence.rounds.slice(-1))}`)
  }
  found(growth(evidence).map((line) => `resources: ${line}`))
  const resyncsMs = await readResyncs(report)
  if (resyncsMs.length > 0) say(`${resyncsMs.length} full resyncs, the longest ${duration(Math.max(...resyncsMs))}`)
  found(shortResyncs(resyncsMs).map((line) => `conditions: ${line}`))
  if (!evidence.hasDefaultOptions) say('The comparison with ioredis applies only to default options, and was left out.')
  const passed = violations.length === 0
  await writeJson(join(report, 'verdict.json'), {
    passed,
    violations,
    unmetConditions,
    version,
    hooks,
    network,
    seed,
    clientOptions,
    resyncsMs,
  })
  say(`${passed ? 'PASSED' : `FAILED with ${violations.length} violations`}. The evidence is in ${report}.`)
  if (unmetConditions.length > 0) say(`Conditions not met: ${unmetConditions.length}`)
  return passed
}
