import { spawn } from 'node:child_process'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { constants, tmpdir } from 'node:os'
import { basename, join } from 'node:path'
import { type Address, formatAddress } from '#library/base/address.js'
import type { DataSecrets } from '#library/options/resolved.js'
import type { Flags } from './flags.js'
import { findMaster } from './master.js'
import { type CliOption, type TlsPart, tlsFileIn, tlsOptions } from './redis-cli-login.js'
import type { ExitCode, Surroundings } from './surroundings.js'

/** Puts the master's address where it is to stand. */
export const filledIn = (words: readonly string[], master: Address): string[] =>
  words.map((word) =>
    word
      .replaceAll('{host}', master.host)
      .replaceAll('{port}', String(master.port))
      .replaceAll('{address}', formatAddress(master)),
  )

/** With one of these options the caller has chosen the credentials. */
const OWN_LOGIN = ['--user', '-u', '-a', '--pass', '--askpass']

/** Adds the user and TLS options to a redis-cli or valkey-cli command, except those that it already has. */
export const withLogin = (
  words: readonly string[],
  { username, tls }: DataSecrets,
  fileOf: (part: TlsPart) => string,
): readonly string[] => {
  const [program = '', ...args] = words
  if (!/^(redis|valkey)-cli$/.test(basename(program))) return words
  const user: CliOption[] = username && !OWN_LOGIN.some((flag) => args.includes(flag)) ? [['--user', username]] : []
  const added = [...user, ...tlsOptions(tls, fileOf)].filter(([flag]) => !args.includes(flag))
  return [program, ...added.flat(), ...args]
}

/** What a shell exits with for a program that it did not find, and for one that a signal has ended. */
const NOT_FOUND = 127
const codeOf = (signal: NodeJS.Signals): number => 128 + constants.signals[signal]

const start = (words: readonly string[], { env, stderr, ending }: Surroundings): Promise<ExitCode> =>
  new Promise((resolve) => {
    const [program = '', ...args] = words
    const child = spawn(program, args, { stdio: 'inherit', env })
    // The terminal has told the child as well: how it ends is how this ends.
    const pass = (): void => {
      child.kill('SIGTERM')
    }
    ending().addEventListener('abort', pass, { once: true })
    child.once('error', (error) => {
      stderr(`switchmaster: cannot start '${program}' (${error.message})\n`)
      resolve(NOT_FOUND)
    })
    child.once('exit', (code, signal) => resolve(signal ? codeOf(signal) : (code ?? 1)))
  })

/** `switchmaster exec -- PROGRAM ARGS...` */
export const exec = async (flags: Flags, surroundings: Surroundings): Promise<ExitCode> => {
  // The connections to the sentinels are closed before the program starts: it may run for days.
  const { master, resolved } = await findMaster(flags, surroundings)
  const words = filledIn(flags.operands, master)
  const secrets = resolved.readSecrets()
  // redis-cli reads certificates only from files, so PEM text from a variable goes into a private folder while it runs.
  let folder: string | undefined
  const written = (part: TlsPart): string => {
    folder ??= mkdtempSync(join(tmpdir(), 'switchmaster-'))
    const file = join(folder, `${part}.pem`)
    writeFileSync(file, String(secrets.tls?.[part]), { mode: 0o600 })
    return file
  }
  // The password goes into the environment, because other users can read a command line.
  const env = { ...surroundings.env, REDISCLI_AUTH: surroundings.env.REDISCLI_AUTH || secrets.password }
  try {
    const command = withLogin(words, secrets, (part) => tlsFileIn(env, part) ?? written(part))
    return await start(command, { ...surroundings, env })
  } finally {
    if (folder !== undefined) rmSync(folder, { recursive: true, force: true })
  }
}
