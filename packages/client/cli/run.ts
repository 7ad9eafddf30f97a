import { SwitchmasterError } from '#library/base/errors.js'
import type { CommandName } from './commands.js'
import { completion, type Shell } from './completion.js'
import { type Flags, Misuse, readFlags } from './flags.js'
import { printable, withPrintableOutput } from './printable.js'
import type { ExitCode, Surroundings } from './surroundings.js'

/** The version of this package. */
export const version = (): string => (require('#package.json') as { version: string }).version

/** Each command is loaded when it is called: what one needs is not to slow the others down. */
const perform = async (command: CommandName, flags: Flags, surroundings: Surroundings): Promise<ExitCode> => {
  switch (command) {
    case 'master':
      return (await import('./master.js')).master(flags, surroundings)
    case 'status':
      return (await import('./status/status.js')).status(flags, surroundings)
    case 'doctor':
      return (await import('./doctor/doctor.js')).doctor(flags, surroundings)
    case 'watch':
      return (await import('./live/watch.js')).watch(flags, surroundings)
    case 'events':
      return (await import('./live/events.js')).events(flags, surroundings)
    case 'switchover':
      return (await import('./switchover.js')).switchover(flags, surroundings)
    case 'recover':
      return (await import('./recover/recover.js')).recover(flags, surroundings)
    case 'exec':
      return (await import('./exec.js')).exec(flags, surroundings)
    case 'completion':
      surroundings.stdout(completion(flags.operands[0] as Shell))
      return 0
    case 'env':
      return (await import('./env.js')).env(flags, surroundings)
    default:
      return command satisfies never
  }
}

/** One line, so that scripts and logs keep what belongs together in one piece. */
const sentence = (message: string): string => `switchmaster: ${printable(message.replaceAll(/\s+/g, ' '))}\n`

/** Does what the command line asks for. Rejects only where the program itself is at fault. */
export const run = async (args: readonly string[], surroundings: Surroundings): Promise<ExitCode> => {
  const { stdout, stderr, columns } = surroundings
  const misuse = (reason: string): ExitCode => {
    stderr(sentence(`${reason} See switchmaster --help.`))
    return 2
  }
  const request = readFlags(args, columns)
  switch (request.type) {
    case 'help':
      stdout(request.text)
      return 0
    case 'version':
      stdout(`${version()}\n`)
      return 0
    case 'misuse':
      return misuse(request.reason)
    case 'run':
      if (request.warning) stderr(sentence(`warning: ${request.warning}`))
      break
    default:
      return request satisfies never
  }
  try {
    // `watch` draws with escape sequences, so it escapes each line itself.
    const safe = request.command === 'watch' ? surroundings : withPrintableOutput(surroundings)
    return await perform(request.command, request.flags, safe)
  } catch (error) {
    if (error instanceof Misuse) return misuse(error.message)
    if (!(error instanceof SwitchmasterError)) throw error
    stderr(sentence(`${error.message} (${error.code})`))
    return 1
  }
}
