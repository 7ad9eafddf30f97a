import { fork } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { setTimeout as sleep } from 'node:timers/promises'
// This is `@switchmaster/e2e/internal/child`, which loads neither the harness nor a client.
import { serveRpc } from '../packages/e2e/dist/processes/rpc-server.js'

/** A program as people write it, with one neighbour and one client. An unhandled rejection ends it, as it would theirs. */

const { name, library, program, client, sentinels, login, durable } = JSON.parse(process.argv[2])

// With `register` and with `ioredis` the program is the same, and knows nothing of Switchmaster. Only NODE_OPTIONS differs.
const isUnmodified = client !== '@switchmaster/client'
const { Redis } = await import(isUnmodified ? 'ioredis' : client)

/** What an unmodified program passes to a library that can make its own connections. */
const options = isUnmodified ? { sentinels, name: 'mymaster', ...login } : undefined

/** `durable` needs `resend: 'once'`, so it overrides a program's own choice. `register` gets it from the environment. */
const durability = isUnmodified ? {} : durable ? { durable: 'preferred', resend: 'once' } : { durable: false }

const connect = (more = {}) => {
  const redis = new Redis({ sentinels, name: 'mymaster', ...login, ...more, ...durability })
  redis.on('error', () => {})
  return redis
}

// Some neighbours give up soon on a client that is slow to start, as any is on a busy machine: that is not what is tried.
await connect().ping()

const { start, receive } = await import(`./with/${program}.mjs`)
// Bull takes what follows an @ for something else.
const prefix = `${name}:${client}`.replaceAll('@', '')
// A job runs again if its lock expires in a failover, so a durable client gets the libraries' default. Any other client can
// lose the reply that gave it a job, whose lock then has to expire while `compare` still waits.
const lockDuration = durable && client !== 'ioredis' ? 30_000 : 6000
const setting = { name, library: await import(library), connect, options, prefix, lockDuration }

if (process.argv[3] === 'receiver') {
  process.on('disconnect', () => process.exit())
  await receive(setting, (id) => process.send(id))
  await new Promise(() => {})
}

/** Runs the neighbour's `receive` in another process, so that the sender's client cannot wait for its subscriber. */
const startReceiver = (arrived) =>
  fork(import.meta.filename, [process.argv[2], 'receiver'])
    .on('message', arrived)
    .on('exit', () => process.exit(1))

const { work, found, defects = () => ({}), unmetConditions = [] } = await start({ ...setting, startReceiver })

const done = []
const rejected = {}
let nextId = 0
let stopped = false

/** How long this program would have run and had no processor: Linux tells, and it explains figures of a busy machine. */
function starvedMs() {
  try {
    return readFileSync('/proc/self/schedstat', 'utf8').split(' ')[1] / 1e6
  } catch {
    return 0
  }
}

const moment = () => ({ at: performance.now(), starvedMs: starvedMs() })
let last
let longest = { longestMs: 0, starvedMs: 0 }

/** The messages that their workers no longer wait for, and that have not arrived yet. */
const overdue = new Set()

async function perform(id, goOn) {
  try {
    await work(id, goOn)
    done.push(id)
    const now = moment()
    const longestMs = now.at - last.at
    if (longestMs > longest.longestMs) longest = { longestMs, starvedMs: now.starvedMs - last.starvedMs }
    last = now
  } catch (error) {
    const message = error.message ?? error
    rejected[message] = (rejected[message] ?? 0) + 1
  }
  overdue.delete(id)
}

async function worker() {
  while (!stopped) {
    const id = nextId++
    const isOverdue = await new Promise((resolve) => perform(id, () => resolve(true)).then(() => resolve(false)))
    if (isOverdue) overdue.add(id)
    await sleep(20)
  }
}

/** Whether it still works: ten pieces more, within a time that ioredis needs to give up an old master. */
async function works() {
  const enough = done.length + 10
  for (let waitedMs = 0; waitedMs < 20_000 && done.length < enough; waitedMs += 100) await sleep(100)
  return done.length >= enough
}

/** What was said to be done beside what there is, which may take a moment to be complete. */
async function compare() {
  for (let attempt = 1; ; attempt++) {
    const ids = await found()
    const there = new Set(ids)
    const lost = done.filter((id) => !there.has(id)).length
    const wrong = Object.entries(await defects()).filter(([, count]) => count > 0)
    if ((lost === 0 && wrong.length === 0) || attempt === 20) {
      return { lost, twice: ids.length - there.size, defects: Object.fromEntries(wrong) }
    }
    await sleep(500)
  }
}

// The first may come before a subscription is there.
const succeeds = (id) =>
  new Promise((resolve) => {
    const fail = () => resolve(false)
    work(id, fail).then(() => resolve(true), fail)
  })
while (!(await succeeds(nextId++)));
last = moment()
for (let i = 0; i < 4; i++) void worker()

async function stop() {
  const alive = await works()
  stopped = true
  const figures = alive ? { end: 'works', ...(await compare()) } : { end: 'hangs' }
  // Messages arrive in order, so one that a later message has overtaken never will.
  const missing = [...overdue].filter((id) => id < done.at(-1))
  if (missing.length > 0) rejected['not arrived'] = missing.length
  return { ...figures, done: done.length, ...longest, rejected, unmetConditions }
}

// Node.js queues the parent's calls until this line, so `ready` resolves when the workers are running.
serveRpc({ ready() {}, stop })
