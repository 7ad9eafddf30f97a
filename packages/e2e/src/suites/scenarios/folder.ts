import { existsSync } from 'node:fs'
import { mkdir, rm, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import * as v from 'valibot'
import { HarnessError } from '../../base/errors.js'
import { exactly, readJson, readJsonLines } from '../../base/json-file.js'
import { judgeRun } from '../../checks/scenario/judge-run.js'
import type {
  ScenarioHistoryLine,
  ScenarioRecording,
  ScenarioRun,
  ScenarioVerdict,
} from '../../checks/scenario/record.js'
import type { Expectations } from '../../checks/writers/judge.js'
import type { EvidenceLine } from '../../recording/format.js'
import { writeReport } from '../../reports/html/run-page.js'
import type { FinalState } from '../../workloads/writers/final-state.js'
import type { History } from '../../workloads/writers/history.js'

const limit = v.nullish(v.number())

/** Users edit these to judge a run again by other limits. A misspelt limit would not be checked. */
const EXPECTED = exactly<Expectations>({
  maxLost: limit,
  maxGapMs: limit,
  maxFirstAckMs: limit,
  maxStaleAckMs: limit,
  maxUncertain: limit,
  switches: limit,
  promoted: v.nullish(v.string()),
  executedOnce: v.nullish(v.boolean()),
  maxStaleReads: limit,
  maxDeafMs: limit,
  maxIdleMs: limit,
  maxTwoMastersMs: limit,
  maxReplicaLagMs: limit,
  maxMoreConnections: limit,
  minAcknowledgedBefore: limit,
})

const SERVERS = v.array(v.object({ name: v.string() }))

/** The `run.json` of a scenario. */
export const RUN: v.GenericSchema = v.object({
  scenario: v.string(),
  title: v.string(),
  driver: v.picklist(['local', 'kind']),
  client: v.string(),
  date: v.string(),
  nodes: SERVERS,
  sentinels: SERVERS,
  expected: EXPECTED,
  startedAt: v.number(),
  stoppedAt: v.number(),
})

/** A line of its `history.jsonl`. */
const HISTORY_LINE: v.GenericSchema = v.object({ kind: v.picklist(['write', 'read', 'message', 'job', 'state']) })

/** Its `final.json`. */
const FINAL: v.GenericSchema = v.object({ master: v.string(), survivors: v.array(v.string()), byNode: v.object({}) })

const writeJson = (folder: string, name: string, content: unknown): Promise<void> =>
  writeFile(join(folder, name), `${JSON.stringify(content, null, 2)}\n`)

/** All that a run leaves behind. */
const FILES = [
  'events.jsonl',
  'final.json',
  'history.jsonl',
  'report.html',
  'run.json',
  'timeline.svg',
  'verdict.json',
] as const

/** Makes a folder ready for a run: what an earlier one has left there says nothing of this one. */
export const openRunFolder = async (folder: string): Promise<void> => {
  await mkdir(folder, { recursive: true })
  await Promise.all(FILES.map((name) => rm(join(folder, name), { force: true })))
}

/** Keeps what a run consists of, beside `events.jsonl`, which is written while it goes on. */
export const keepRun = async (folder: string, run: ScenarioRun, history: History): Promise<void> => {
  const lines: ScenarioHistoryLine[] = [
    ...history.ops.map((op) => ({ kind: 'write' as const, ...op })),
    ...(history.reads ?? []).map((read) => ({ kind: 'read' as const, ...read })),
    ...(history.messages ?? []).map((message) => ({ kind: 'message' as const, ...message })),
    ...(history.jobs ?? []).map((job) => ({ kind: 'job' as const, ...job })),
    ...(history.states ?? []).map((state) => ({ kind: 'state' as const, ...state })),
  ]
  await Promise.all([
    writeJson(folder, 'run.json', run),
    writeFile(join(folder, 'history.jsonl'), lines.map((line) => `${JSON.stringify(line)}\n`).join('')),
  ])
}

/** Keeps what was there in the end. */
export const keepFinal = (folder: string, final: FinalState): Promise<void> =>
  writeFile(join(folder, 'final.json'), `${JSON.stringify(final)}\n`)

/** Reads the folder of a run. One that was broken off has no `final.json`, and cannot be judged. */
export const readRun = async (folder: string): Promise<ScenarioRecording> => {
  if (!['run.json', 'final.json'].every((name) => existsSync(join(folder, name)))) {
    throw new HarnessError('OPTIONS_INVALID', `${folder} does not contain a completed run.`)
  }
  const history = await readJsonLines<ScenarioHistoryLine>(join(folder, 'history.jsonl'), HISTORY_LINE)
  return {
    run: await readJson<ScenarioRun>(join(folder, 'run.json'), RUN),
    ops: history.filter((line) => line.kind === 'write'),
    reads: history.filter((line) => line.kind === 'read'),
    messages: history.filter((line) => line.kind === 'message'),
    jobs: history.filter((line) => line.kind === 'job'),
    states: history.filter((line) => line.kind === 'state'),
    evidence: await readJsonLines<EvidenceLine>(join(folder, 'events.jsonl')),
    final: await readJson<FinalState>(join(folder, 'final.json'), FINAL),
  }
}

/** Judges the run in a folder, and leaves the verdict and the report beside it. */
export const judgeRunFolder = async (folder: string): Promise<ScenarioVerdict> => {
  const recorded = await readRun(folder)
  const verdict = judgeRun(recorded)
  await Promise.all([writeJson(folder, 'verdict.json', verdict), writeReport(folder, recorded, verdict)])
  return verdict
}
