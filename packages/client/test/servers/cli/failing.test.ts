import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { existsSync, openSync } from 'node:fs'
import { text } from 'node:stream/consumers'
import { fileURLToPath } from 'node:url'
import { describe, expect, it } from 'vitest'

type Command = 'switchmaster' | 'switchmaster-e2e' | 'switchmaster-manifests'

const FOLDERS: Readonly<Record<Command, string>> = {
  switchmaster: 'client',
  'switchmaster-e2e': 'e2e',
  'switchmaster-manifests': 'manifests',
}

const FULL_DISK = '/dev/full'

interface Ended {
  readonly exitCode: number
  readonly stdout: string
  readonly stderr: string
}

const kubeconfig = fileURLToPath(new URL('../fixtures/nowhere.kubeconfig', import.meta.url))

/** Everything that is reached by a network is at a name that nobody resolves. */
const AWAY = { REDIS_SENTINELS: 'nowhere.invalid', KUBECONFIG: kubeconfig }

/** Runs it with its output in a pipe, in a pipe that nobody reads, or on a disk that is full. */
const run = async (command: Command, args: string, into: 'pipe' | 'closed' | 'full' = 'pipe'): Promise<Ended> => {
  const main = fileURLToPath(new URL(`../../../../${FOLDERS[command]}/dist/cli/main.js`, import.meta.url))
  const stdout = into === 'full' ? openSync(FULL_DISK, 'w') : 'pipe'
  const child = spawn(process.execPath, [main, ...args.split(' ').filter(Boolean)], {
    env: AWAY,
    stdio: ['ignore', stdout, 'pipe'],
  })
  if (into === 'closed') child.stdout?.destroy()
  const ended = once(child, 'exit')
  const printed = child.stdout && into === 'pipe' ? text(child.stdout) : ''
  const said = text(child.stderr as NonNullable<typeof child.stderr>)
  const [exitCode] = await ended
  return { exitCode, stdout: await printed, stderr: await said }
}

const PRINTING: ReadonlyArray<readonly [Command, string]> = [
  ['switchmaster', '--help'],
  ['switchmaster', 'env'],
  ['switchmaster-e2e', 'list'],
  ['switchmaster-manifests', 'render'],
]

describe.concurrent('a command', () => {
  it.each(PRINTING)('%s %s does not mind that nobody reads what it prints', async (command, args) => {
    expect(await run(command, args, 'closed')).toEqual({ exitCode: 0, stdout: '', stderr: '' })
  })

  it.for(PRINTING)('%s %s says that the disk is full', async ([command, args], { skip }) => {
    if (!existsSync(FULL_DISK)) skip('only Linux has a device that is always full')
    const { exitCode, stderr } = await run(command, args, 'full')
    expect({ exitCode, stderr }).toEqual({
      exitCode: 1,
      stderr: expect.stringMatching(new RegExp(`^${command}: the output cannot be written \\(ENOSPC: [^\\n]*\\)\\n$`)),
    })
  })

  it.each([
    ['switchmaster', '', /^switchmaster: Expected a command\. See switchmaster --help\.\n$/],
    ['switchmaster', 'statsu', /^switchmaster: Unknown command 'statsu': did you mean 'status'\? See .*\n$/],
    ['switchmaster', 'status --to a:1', /^switchmaster: 'status' has no option --to\. See .*\n$/],
    ['switchmaster-e2e', '', /^Expected a command\.\n\nUsage: switchmaster-e2e COMMAND/],
    ['switchmaster-e2e', 'nonsense', /^Unknown command 'nonsense'\.\n\nUsage: switchmaster-e2e COMMAND/],
    [
      'switchmaster-e2e',
      'run core --tmes 3',
      /^Unknown option '--tmes'\. Did you mean --times\?\n\nUsage: switchmaster-e2e run/,
    ],
    ['switchmaster-manifests', '', /^switchmaster-manifests: Expected a command: .*\n$/],
    ['switchmaster-manifests', 'render --replicas x', /^switchmaster-manifests: Expected --replicas to be .*\n$/],
  ] as const)('%s %s is wrong usage, and says why first', async (command, args, sentence) => {
    expect(await run(command, args)).toEqual({ exitCode: 2, stdout: '', stderr: expect.stringMatching(sentence) })
  })

  it.each([
    ['switchmaster', 'master', /^switchmaster: .*nowhere\.invalid.* \(SENTINEL_UNREACHABLE\)\n$/],
    ['switchmaster', 'status', /^switchmaster: .*nowhere\.invalid.* \(SENTINEL_UNREACHABLE\)\n$/],
    ['switchmaster', 'switchover', /^switchmaster: .*nowhere\.invalid.* \(SENTINEL_UNREACHABLE\)\n$/],
    ['switchmaster-e2e', 'judge /nowhere', /^The judgement failed: \/nowhere is not a run or schedule folder.*\n$/],
    ['switchmaster-manifests', 'status', /^switchmaster-manifests: .*nowhere\.invalid.* \(CLUSTER_UNREACHABLE\)\n$/],
  ] as const)('%s %s finds nothing there, and says what', async (command, args, sentence) => {
    expect(await run(command, args)).toEqual({ exitCode: 1, stdout: '', stderr: expect.stringMatching(sentence) })
  })
})
