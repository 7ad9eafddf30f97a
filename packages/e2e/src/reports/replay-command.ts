import { printableLine, shellQuote } from '../terminal/escape.js'

/** The shell command that repeats a simulated run with a trace. It starts this program again, with the same server. */
export const replayCommand = (args: readonly string[]): string => {
  const { npm_package_name: workspace, npm_lifecycle_event: script = '', REDIS_SERVER_BIN: server } = process.env
  const isWorkspaceScript = workspace === 'switchmaster' && ['e2e', 'differential'].includes(script)
  const program = isWorkspaceScript ? ['npm', 'run', script, '--'] : process.argv.slice(0, 2)
  const words = [...program, ...args, '--trace'].map(shellQuote)
  return printableLine([...(server ? [`REDIS_SERVER_BIN=${shellQuote(server)}`] : []), ...words].join(' '))
}
