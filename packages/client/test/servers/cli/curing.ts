import { execFile } from 'node:child_process'
import { promisify } from 'node:util'
import { until } from '../../../../e2e/src/base/wait.js'
import type { LocalCluster, LocalNode } from '../../../../e2e/src/index.js'
import { diagnosis, switchmaster } from './switchmaster.js'

interface Finding {
  readonly code: string
  readonly severity: string
  readonly at: string
  readonly command: string
}

/** What only the reader knows, by the word in capitals that stands for it. */
export type Known = (finding: Finding) => Readonly<Record<string, string | number>>

/** An environment with these sentinels. */
const named = (sentinels: readonly LocalNode[]): Readonly<Record<string, string>> => ({
  REDIS_SENTINELS: sentinels.map(({ host, port }) => `${host}:${port}`).join(','),
})

const PAUSE = ' && sleep 30 && '

/** What is wrong: a note asks for nothing. */
const wrongIn = async (env: Readonly<Record<string, string>>): Promise<readonly Finding[]> => {
  const { stdout } = await switchmaster(env, 'doctor', '--json', '--timeout', '9000')
  const { findings } = JSON.parse(stdout) as { findings: readonly Finding[] }
  return findings.filter(({ severity }) => severity !== 'note')
}

const inShell = async (command: string): Promise<void> => {
  const { stdout } = await promisify(execFile)('/bin/sh', ['-c', command])
  // redis-cli exits with 0 whatever the server says.
  if (/^(ERR|NOPERM|NOAUTH|WRONGPASS|INPROG|NOGOODSLAVE)/m.test(stdout)) throw new Error(`${command}: ${stdout}`)
}

/** In place of each pause, this waits until the sentinel has found the others again. */
const atEachSentinel = async (redis: LocalCluster, command: string, voting: number): Promise<void> => {
  for (const step of command.split(PAUSE)) {
    await inShell(step)
    const sentinel = redis.sentinels.find(({ port }) => step.includes(` -p ${port} `)) as LocalNode
    await until(
      async () => {
        const answer = await redis.command(sentinel, 'SENTINEL', 'CKQUORUM', redis.masterName).catch(String)
        return String(answer).startsWith(`OK ${voting} `) || undefined
      },
      { timeoutMs: 20_000, what: `${sentinel.name} to know the others` },
    )
  }
}

/** Runs every command that doctor prints, each once, and gives the names of what it was printed for. */
export const cure = async (
  redis: LocalCluster,
  { sentinels = redis.sentinels, known = () => ({}) }: { sentinels?: readonly LocalNode[]; known?: Known } = {},
): Promise<readonly string[]> => {
  const findings = await wrongIn(named(sentinels))
  const commands = findings.map((finding) =>
    Object.entries(known(finding)).reduce(
      (text, [word, value]) => text.replaceAll(word, String(value)),
      finding.command,
    ),
  )
  for (const command of new Set(commands)) {
    if (command.includes(PAUSE)) await atEachSentinel(redis, command, sentinels.length)
    else if (!command.includes('--accept')) await inShell(command)
  }
  return [...new Set(findings.map(({ code }) => code))].sort()
}

/** Waits until doctor finds these and nothing else: what servers tell each other takes seconds. */
export const finds = (redis: LocalCluster, codes: readonly string[], seeds = redis.sentinels): Promise<unknown> => {
  let found: readonly string[] = []
  const look = async () => {
    found = await diagnosis(named(seeds))
    return found.join() === codes.join() || undefined
  }
  const what = `doctor to find ${codes.join(', ') || 'nothing'}`
  return until(look, { timeoutMs: 30_000, what, explain: () => `It found ${found.join(', ') || 'nothing'}.` })
}
