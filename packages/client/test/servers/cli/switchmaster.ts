import { execFile } from 'node:child_process'
import { fileURLToPath } from 'node:url'

export interface Outcome {
  readonly exitCode: number
  readonly stdout: string
  readonly stderr: string
  readonly tookMs: number
}

export const MAIN: string = fileURLToPath(new URL('../../../dist/cli/main.js', import.meta.url))

/** The command as a shell runs it, in an environment of its own. One that does not end by itself is killed, and fails. */
export const switchmaster = (env: Readonly<Record<string, string>>, ...args: string[]): Promise<Outcome> => {
  const started = performance.now()
  return new Promise((resolve, reject) => {
    execFile(process.execPath, [MAIN, ...args], { env, timeout: 20_000 }, (error, stdout, stderr) => {
      if (error?.killed) return reject(new Error(`switchmaster ${args.join(' ')} did not end: ${stdout}${stderr}`))
      const exitCode = error === null ? 0 : Number(error.code)
      resolve({ exitCode, stdout, stderr, tookMs: performance.now() - started })
    })
  })
}

/** What doctor finds, each once. It has more time than usual: this machine may be busy, and only a frozen server takes it. */
export const diagnosis = async (env: Readonly<Record<string, string>>): Promise<string[]> => {
  const { stdout, stderr } = await switchmaster(env, 'doctor', '--json', '--timeout', '9000')
  if (stdout === '') throw new Error(stderr)
  const { findings } = JSON.parse(stdout) as { findings: readonly { readonly code: string }[] }
  return [...new Set(findings.map(({ code }) => code))].sort()
}
