import { spawnSync } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { delimiter } from 'node:path'
import { fileURLToPath } from 'node:url'

const COMMANDS = fileURLToPath(new URL('../../node_modules/.bin', import.meta.url))

/** What a page of this repository has in its blocks, be they code or what a program prints. */
export const blocksOf = (page: string): readonly string[] => {
  const text = readFileSync(new URL(`../../../../${page}`, import.meta.url), 'utf8')
  return [...text.matchAll(/^ *```\w+\n(.*?)^ *```/gms)].map(([, code = '']) => code)
}

/** The first block of a page that has this in it. */
export const blockWith = (page: string, part: string): string => {
  const found = blocksOf(page).find((code) => code.includes(part))
  if (found === undefined) throw new Error(`${page} has no block with '${part}'.`)
  return found
}

export interface Shell {
  readonly env: NodeJS.ProcessEnv
  readonly cwd?: string
}

export interface Printed {
  readonly status: number | null
  readonly stdout: string
  readonly stderr: string
}

/** What a shell makes of that, with our commands on its path. */
export const typed = (code: string, { env, cwd }: Shell): Printed => {
  const PATH = [COMMANDS, process.env.PATH].join(delimiter)
  const { status, stdout, stderr } = spawnSync('sh', ['-c', code], { cwd, env: { ...env, PATH }, encoding: 'utf8' })
  return { status, stdout, stderr }
}

/** What a program prints on every cluster of the same size. */
export const shape = (text: string): string =>
  text
    .replaceAll(/\d+(\.\d+){3}/g, 'HOST')
    .replaceAll(/\b\d+\.\d+\.\d+\b/g, 'VERSION')
    .replaceAll(/\b[\da-f]{8}\b/g, 'ID')
    .replaceAll(/\d+ B\b/g, 'LAG')
    .replaceAll(/\b\d{4,5}\b/g, 'PORT')
    .replaceAll(/\s+/g, ' ')
    .trim()
