import { once } from 'node:events'
import type { LocalOptions } from '../clusters/local/options.js'
import { startLocal } from '../clusters/local/start.js'
import { commandLine } from '../terminal/command-line.js'
import type { Program } from '../terminal/program.js'

const COMMAND_LINE = commandLine<{ readonly recommended?: true; readonly hooks: boolean }>(
  'switchmaster-e2e up',
  (command) =>
    command
      .description(
        "Runs a master, two replicas and three sentinels, and prints a client's variables as NAME=value lines. Ctrl-C " +
          'stops the servers and deletes their data.',
      )
      .option('--recommended', 'use the shipped redis.conf and sentinel.conf, and the server scripts')
      .option('--no-hooks', 'leave out the server scripts, which need Linux'),
)

const readOptions = (args: readonly string[]): LocalOptions | undefined => {
  const parsed = COMMAND_LINE.parse(args)
  if (parsed === undefined) return undefined
  const { recommended = false, hooks } = parsed.values
  return { recommended, hooks: recommended && hooks }
}

const action = async (options: LocalOptions, signal: AbortSignal): Promise<void> => {
  await using cluster = await startLocal(options)
  signal.throwIfAborted()
  const lines = Object.entries(cluster.env).map(([name, value]) => `${name}=${value}\n`)
  process.stdout.write(lines.join(''))
  process.stderr.write('The cluster is ready. Press Ctrl-C to stop it.\n')
  await once(signal, 'abort')
}

export const starting: Program<LocalOptions> = { name: 'The cluster', usage: COMMAND_LINE.usage, readOptions, action }
