// A model of core-clients.sh for a read-only replica with few clients. Simulated connections have no backlog.
import { setTimeout as sleep } from 'node:timers/promises'

const HANDOVER_CHANNEL = '__switchmaster__:handover'
const NO_CLIENT = / flags=\w*[MS]| name=sentinel-| argv-mem=10 .* cmd=client/
const STAY_MS = { idle: 0, paused: 0, subscriber: 300, own: 5000, reading: 15_000 } as const

type Kind = keyof typeof STAY_MS

const idOf = (line: string): number => Number.parseInt(line.slice('id='.length), 10)

const kindOf = (line: string, hasHandovers: boolean): Kind => {
  const isOwn = / name=switchmaster-client | lib-name=\S*[(;]switchmaster\)/.test(line)
  const isPaused = / flags=\w*b.* cmd=(?!b[lrz]|xread|wait)| idle=[01] .* cmd=(?:NULL|auth|info|role) /.test(line)
  if (!/ flags=\w*P.* cmd=([ps]?(un)?subscribe|ping) /.test(line)) return isOwn ? 'own' : isPaused ? 'paused' : 'idle'
  return isOwn || (hasHandovers && !/ sub=0 | sub=1 psub=0 (ssub=0 )?multi=/.test(line)) ? 'reading' : 'subscriber'
}

const linesOf = (list: unknown): readonly string[] => String(list).match(/^id=.*/gm) ?? []

const killCommand = (line: string): string => `CLIENT KILL ID ${idOf(line)}`

/** Takes a master's CLIENT LIST, and returns the commands that go with its demotion. */
export const killIdleCommands = (list: unknown): string[] =>
  linesOf(list)
    .filter((line) => !NO_CLIENT.test(line) && kindOf(line, false) === 'idle')
    .map(killCommand)

/** `ask` sends a command to the old master, and resolves with `undefined` if that fails. */
export const drainClients = async (ask: (command: string) => Promise<unknown>): Promise<void> => {
  let clients: readonly string[] = []
  let cutoff = Infinity
  let hasHandovers = false
  const list = async (): Promise<void> => {
    const lines = linesOf(await ask('CLIENT LIST'))
    const link = lines.find((line) => / flags=\w*M/.test(line))
    cutoff = Math.min(cutoff, link ? idOf(link) : Math.max(...lines.map(idOf)) + 1)
    clients = lines.filter((line) => idOf(line) < cutoff && !NO_CLIENT.test(line))
  }
  const all = (kind: Kind): string[] => clients.filter((line) => kindOf(line, hasHandovers) === kind)
  const kill = (lines: string[]): Promise<unknown> => Promise.all(lines.map((line) => ask(killCommand(line))))
  const isReplica = async (): Promise<boolean> => String(await ask('INFO replication')).includes('role:slave')

  if (!(await sleep(70).then(isReplica))) return
  await list()
  await kill([...all('idle'), ...all('paused')])
  await ask('CLIENT UNPAUSE')

  const unpausedAt = performance.now()
  for (let ms = 0; ms < STAY_MS.reading; await sleep(100)) {
    hasHandovers = !String(await ask(`PUBSUB NUMSUB ${HANDOVER_CHANNEL}`)).endsWith(',0')
    if (clients.length === 0 && !hasHandovers) return
    await list()
    if (!(await isReplica())) return
    ms = performance.now() - unpausedAt
    await kill(clients.filter((line) => ms >= STAY_MS[kindOf(line, hasHandovers)]))
    // The last argument is empty.
    if (hasHandovers && all('own').length === 0) await ask(`PUBLISH ${HANDOVER_CHANNEL} `)
  }
}
