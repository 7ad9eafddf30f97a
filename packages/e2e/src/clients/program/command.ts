import { fileURLToPath } from 'node:url'
import { ADAPTERS } from '../known.js'
import type { ProgramOptions } from './client-program.js'
import { commandLine, FOREIGN, howToSetUp, isSetUp } from './foreign.js'

const MAIN = fileURLToPath(new URL('./main.js', import.meta.url))

/** A client that can be put to the test: one by its name, or anybody's by its command line. */
export interface ClientCommand {
  readonly name: string
  readonly command: ProgramOptions['command']
}

const own = (name: string): ClientCommand => ({ name, command: [process.execPath, MAIN, name] })

/** Reads what stands behind `--client`: the name of a client that there is a program for, or else a command line. */
export const clientCommand = (text: string): ClientCommand => {
  if (ADAPTERS.some(({ name }) => name === text)) return own(text)
  const foreign = FOREIGN.find(({ name }) => name === text)
  if (foreign && !isSetUp(foreign)) throw new Error(howToSetUp(foreign))
  if (foreign) return { name: text, command: commandLine(foreign) }
  // A command names a file or has arguments: one bare word is a name, and a wrong one.
  if (/[\s/]/.test(text)) return { name: text, command: text }
  const known = [...ADAPTERS, ...FOREIGN].map(({ name }) => name).join(', ')
  throw new Error(`Unknown client ${text}. Use one of ${known}, or the path of your own program.`)
}

/** Settings of one client, and the one that is meant to fail, are for those who name them. */
const UNASKED = /^(pinned|switchmaster-.*)$/

/** Every client that can be compared here and now. */
export const allClients = (): readonly ClientCommand[] => [
  ...ADAPTERS.filter(({ name }) => !UNASKED.test(name)).map(({ name }) => own(name)),
  ...FOREIGN.filter(isSetUp).map(({ name }) => clientCommand(name)),
]
