import { execFile } from 'node:child_process'
import { promisify } from 'node:util'
import { expect } from 'vitest'
import { until } from '../../../../e2e/src/base/wait.js'
import { switchmaster } from '../cli/switchmaster.js'

type Env = Readonly<Record<string, string>>

export interface Finding {
  readonly code: string
  readonly severity: string
  readonly at: string
  readonly found: string
  readonly command: string
}

/** Settings with which `doctor` has nothing to report. */
export const HEALTHY = { appendonly: 'yes', appendfsync: 'always', 'min-replicas-to-write': '1' }

export const findingsOf = async (env: Env, ...flags: string[]): Promise<readonly Finding[]> => {
  const { stdout, stderr } = await switchmaster(env, 'doctor', '--json', '--timeout', '6000', ...flags)
  if (stdout === '') throw new Error(stderr)
  return (JSON.parse(stdout) as { findings: readonly Finding[] }).findings
}

export const codesOf = (findings: readonly Finding[]): string[] => [...new Set(findings.map(({ code }) => code))].sort()

/** Waits until `doctor` reports exactly these codes, each as often as it is listed, because sentinels take seconds to notice a change. */
export const settled = (env: Env, codes: readonly string[]): Promise<readonly Finding[]> => {
  let findings: readonly Finding[] = []
  const look = async () => {
    findings = await findingsOf(env)
    return findings
      .map(({ code }) => code)
      .sort()
      .join() === codes.toSorted().join()
      ? findings
      : undefined
  }
  const what = `doctor to find ${codes.join(', ') || 'nothing'}`
  return until(look, { timeoutMs: 40_000, everyMs: 500, what, explain: () => JSON.stringify(findings, null, 1) })
}

/** Runs a command in a shell and fails on an error reply, for which redis-cli itself exits with 0. */
export const paste = async (command: string, env: Env): Promise<void> => {
  const { stdout, stderr } = await promisify(execFile)('/bin/sh', ['-ec', command], {
    env: { ...env, PATH: process.env.PATH },
  })
  expect(stdout + stderr, command).not.toMatch(/^(ERR|NOPERM|NOAUTH|WRONGPASS|INPROG|NOGOODSLAVE|AUTH failed)/m)
}

/** Pastes the command of each finding, unchanged. */
export const follow = async (findings: readonly Finding[], env: Env): Promise<void> => {
  for (const command of new Set(findings.map(({ command }) => command))) await paste(command, env)
}
