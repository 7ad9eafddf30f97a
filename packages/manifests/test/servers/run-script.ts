import { spawn } from 'node:child_process'

/** How a script ended, and what it has written. */
export interface Outcome {
  readonly code: number | null
  readonly output: string
}

/** Runs a script of the manifests with these variables and no others but `PATH`. */
export const runScript = (
  file: string,
  args: readonly string[],
  env: Readonly<Record<string, string>>,
): Promise<Outcome> => {
  const child = spawn('/bin/sh', [file, ...args], {
    env: { PATH: process.env.PATH ?? '', ...env },
    stdio: ['ignore', 'pipe', 'pipe'],
  })
  let output = ''
  for (const stream of [child.stdout, child.stderr]) {
    stream.on('data', (chunk) => {
      output += chunk
    })
  }
  return new Promise((resolve) => child.once('close', (code) => resolve({ code, output })))
}
