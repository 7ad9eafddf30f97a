import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'

/**
 * The commands of each step, in the order of SCRIPTS.md#moving-a-master. Catching up and verifying only read,
 * so a death during them leaves the same state as one before the next step.
 */
const COMMANDS = {
  pause: ['CLIENT PAUSE'],
  promote: ['SENTINEL FAILOVER mymaster'],
  announce: ['PUBLISH __sentinel__:hello 127.'],
  repoint: ['REPLICAOF 127.', 'SLAVEOF 127.'],
  disconnect: ['CLIENT KILL'],
  unpause: ['CLIENT UNPAUSE'],
  save: ['CONFIG REWRITE'],
}

export type Step = keyof typeof COMMANDS

export const STEPS = Object.keys(COMMANDS) as Step[]

const cliWrapper = (folder: string, cli: string) => `#!/bin/sh
note() {
  case $1 in
    ${STEPS.map((step) => `${COMMANDS[step].map((text) => `*'${text}'*`).join(' | ')}) step=${step} ;;`).join('\n')}
    *) return ;;
  esac
  echo $step >>'${folder}/log'
  while [ -e '${folder}/'$step ]; do sleep 0.02; done
}
# With -x, the command is sent only when its last argument arrives.
if [ "$5" = -x ]; then
  { read -r last; [ -z "$last" ] || note "$*"; printf %s "$last"; } | '${cli}' "$@"
  exit
fi
# One request is one step, so the connections that the demotion closes count as repointing.
if [ "$5" = --pipe ]; then
  { request=$(cat); note "$request"; printf '%s\\n' "$request"; } | '${cli}' "$@"
  exit
fi
# With only an address, the commands come from the input.
[ $# = 4 ] || { note "$*"; exec '${cli}' "$@"; }
while read -r line; do note "$line"; printf '%s\\n' "$line"; done | '${cli}' "$@"
`

const nodePreload = (folder: string) => String.raw`
const { appendFileSync, existsSync } = require('node:fs')
const { Socket } = require('node:net')
const { write } = Socket.prototype
Socket.prototype.write = function (data, ...rest) {
  for (const request of this.remotePort ? String(data).split(/\*\d+(?=\r\n)/) : []) {
    const words = request.replace(/\r\n\$\d+\r\n/g, ' ').trim().toUpperCase()
    // The client tests its permissions with this invalid argument.
    if (words.includes(' PROBE')) continue
    if (words.startsWith('CLIENT KILL') && String(data).includes('REPLICAOF')) continue
    for (const [step, commands] of ${JSON.stringify(Object.entries(COMMANDS))}) {
      if (!commands.some((command) => words.startsWith(command.toUpperCase()))) continue
      appendFileSync('${folder}/log', step + '\n')
      if (existsSync('${folder}/' + step)) process.kill(process.pid, 'SIGKILL')
    }
  }
  return write.call(this, data, ...rest)
}
`

/** Records each step just before a program sends its command, and can keep that command from being sent. */
export const traceSteps = (cli: string) => {
  const folder = mkdtempSync(join(tmpdir(), 'switchmaster-steps-'))
  const create = (name: string, text = '') => {
    writeFileSync(join(folder, name), text, { mode: 0o755 })
    return join(folder, name)
  }
  return {
    cli: create('cli', cliWrapper(folder, cli)),
    preload: create('preload.cjs', nodePreload(folder)),
    begin: () => void create('log'),
    /** The steps in the order in which any program first reached them. */
    reached: () => [...new Set(readFileSync(join(folder, 'log'), 'utf8').match(/\w+/g))] as Step[],
    block: (step: Step) => void create(step),
    unblock: (step: Step) => rmSync(join(folder, step)),
    [Symbol.dispose]: () => rmSync(folder, { recursive: true }),
  }
}
