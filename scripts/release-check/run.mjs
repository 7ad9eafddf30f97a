/** @param {string[]} command */
export const commandLine = ([script, ...args]) =>
  ['npm run', script, '--', ...args.map((arg) => (/^[\w/.-]+$/.test(arg) ? arg : `'${arg}'`))].join(' ')

/** A suite counts the runs whose own record proves that a condition of a guarantee was not met. */
const describeUnmet = (output) => {
  const count = [...output.matchAll(/^Conditions not met: (\d+)$/gm)].reduce((sum, [, each]) => sum + Number(each), 0)
  return count === 0 ? '' : `, conditions not met: ${count}`
}

/**
 * Runs every part, also after a failure, and prints a summary. Resolves with whether all have passed.
 *
 * @param {{ name: string, commands: string[][] }[]} parts
 * @param {{ execute: (command: string[], onOutput: (text: string) => void) => Promise<boolean>, print: (line: string) => void, now: () => number,
 *   signal: AbortSignal }} shell
 */
export async function runParts(parts, { execute, print, now, signal }) {
  const summary = []
  let passed = 0
  for (const { name, commands } of parts) {
    const began = now()
    const failed = []
    let output = ''
    const onOutput = (text) => {
      output += text
    }
    for (const command of commands) {
      if (signal.aborted) break
      print(`=== ${name}: ${commandLine(command)}`)
      if (!(await execute(command, onOutput))) failed.push(`  ${commandLine(command)}`)
    }
    if (signal.aborted) break
    if (failed.length === 0) passed++
    summary.push(
      `${name}: ${failed.length === 0 ? 'ok' : 'FAILED'} in ${Math.round((now() - began) / 1000)} s${describeUnmet(output)}`,
      ...failed,
    )
  }
  print(
    [
      '',
      ...summary,
      `${passed} of ${parts.length} parts passed${signal.aborted ? ' before the interruption' : ''}`,
    ].join('\n'),
  )
  return passed === parts.length
}
