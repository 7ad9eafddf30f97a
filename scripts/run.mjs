import { spawn } from 'node:child_process'
import { constants } from 'node:os'
import { root } from './setup/paths.mjs'

export const forwarded = ['SIGINT', 'SIGTERM', 'SIGHUP']
const sameKeyPressMs = 1000

/**
 * Runs a command in the foreground until it ends, and takes over its exit code.
 *
 * One Ctrl-C arrives here twice, from the terminal and from npm. The command is therefore in a process group of its
 * own, where the terminal doesn't reach it, and is passed each signal once. `onOutput` gets a copy of its standard output.
 */
export async function runInForeground(command, args, env, onOutput) {
  const child = spawn(command, args, {
    cwd: root,
    env,
    stdio: ['ignore', onOutput ? 'pipe' : 'inherit', 'inherit'],
    detached: true,
  })
  const closed = new Promise((resolve) => child.on('close', resolve))
  child.stdout?.on('data', onOutput).pipe(process.stdout, { end: false })
  const passedAt = new Map()
  const forward = (signal) => {
    const now = performance.now()
    if (now - (passedAt.get(signal) ?? Number.NEGATIVE_INFINITY) < sameKeyPressMs) return
    passedAt.set(signal, now)
    child.kill(signal)
  }
  for (const signal of forwarded) process.on(signal, forward)
  process.exitCode = await exitCodeOf(child)
  endGroup(child.pid)
  await closed
  for (const signal of forwarded) process.off(signal, forward)
}

/** Runs a command that reads keys. It stays in this process group, because only that group may read the terminal. */
export async function runInTerminal(command, args, env) {
  const child = spawn(command, args, { cwd: root, env, stdio: 'inherit' })
  for (const signal of forwarded) process.on(signal, () => child.kill(signal))
  process.exitCode = await exitCodeOf(child)
}

function exitCodeOf(child) {
  return new Promise((resolve, reject) => {
    child.on('error', reject)
    child.on('exit', (code, signal) => resolve(code ?? 128 + constants.signals[signal]))
  })
}

/**
 * Ends what a command has left running. vitest goes at once when it is interrupted, and its workers and what they started
 * stay; whoever reads the output of this would wait for what holds it open.
 */
function endGroup(pid) {
  try {
    process.kill(-pid, 'SIGKILL')
  } catch {
    // Nobody is left.
  }
}
