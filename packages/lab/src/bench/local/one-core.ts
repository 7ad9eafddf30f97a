import { execFileSync } from 'node:child_process'

/** Restricts this process to one core. The processes that it starts from now on inherit that. */
export const pinToOneCore = (): void => {
  const taskset = (...args: string[]): string =>
    execFileSync('taskset', ['--cpu-list', '--pid', ...args, String(process.pid)], { encoding: 'utf8' })
  try {
    const lastCore = /\d+$/.exec(taskset().trim())?.[0] ?? '0'
    taskset('--all-tasks', lastCore)
  } catch (cause) {
    throw new Error('This scenario needs a working taskset, which is part of util-linux.', { cause })
  }
}
