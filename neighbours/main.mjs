import { availableParallelism } from 'node:os'
import { parseArgs } from 'node:util'
import { neighboursNamed } from './neighbours.mjs'
import { faults, round } from './round.mjs'
import { trySnippets } from './snippets.mjs'
import { judge } from './worse.mjs'

/** The client as an instance, an unmodified program under `register`, and that same program without it. */
const CLIENTS = ['@switchmaster/client', 'register', 'ioredis']

/** With more, the programs wait for a processor for longer than the margin by which they are compared. */
const PROGRAMS_PER_CORE = 1.5
const MAX_TOGETHER = 3

const { values } = parseArgs({
  options: {
    only: { type: 'string', multiple: true },
    fault: { type: 'string', default: Object.keys(faults), multiple: true },
    times: { type: 'string', default: '1' },
    together: { type: 'string' },
    client: { type: 'string', default: CLIENTS, multiple: true },
    ours: { type: 'boolean' },
    durable: { type: 'boolean' },
    hooks: { type: 'boolean' },
  },
})
const clients = values.ours ? ['@switchmaster/client'] : values.client
const unknown = clients.find((client) => !CLIENTS.includes(client))
if (unknown) throw new Error(`Expected --client to be one of ${CLIENTS.join(', ')}, got ${unknown}.`)
const times = Number(values.times)
const fitting = Math.floor((PROGRAMS_PER_CORE * availableParallelism()) / clients.length)
const groupSize = Number(values.together ?? Math.max(1, Math.min(fitting, MAX_TOGETHER)))
if (!Number.isInteger(groupSize) || groupSize < 1)
  throw new Error(`Expected --together to be a positive integer, got ${values.together}.`)
const { durable, hooks } = values
// With the server scripts, the two planned failovers are the same fault.
const selectedFaults = new Set(
  values.fault.map((fault) => (hooks && fault === 'planned failover' ? 'failover with the hook' : fault)),
)

const show = ({ end, done, lost, twice, rejected, longestMs, defects }) => {
  if (end !== 'works') return end
  const refusals = Object.values(rejected).reduce((sum, count) => sum + count, 0)
  const more = Object.entries(defects).map(([what, count]) => `, ${count} ${what}`)
  return `${lost} lost, ${twice} twice, ${refusals} rejected${more.join('')} of ${done}; ${(longestMs / 1000).toFixed(1)} s`
}

console.log(`| with | fault | ${clients.join(' | ')} |`)
console.log(`|---|---|${clients.map(() => '---|').join('')}`)
const neighbours = neighboursNamed(values.only)
let unmetConditions = 0
while (neighbours.length > 0) {
  const together = neighbours.splice(0, groupSize)
  for (const fault of selectedFaults) {
    const { figures, promotionMs, denied } = await round({
      neighbours: together,
      fault,
      times,
      clients,
      durable,
      hooks,
    })
    if (denied.length > 0) {
      console.error(
        `${together.map(({ title }) => title).join(', ')}, ${fault}: the servers denied ${denied.join(', ')}`,
      )
      process.exitCode = 1
    }
    for (const [i, { title }] of together.entries()) {
      console.log(`| ${title} | ${fault} | ${figures[i].map(show).join(' | ')} |`)
      const plain = figures[i][clients.indexOf('ioredis')]
      for (const [column, ours] of figures[i].entries()) {
        if (ours === plain) continue
        const where = `${title}, ${fault}, ${clients[column]}`
        const { failure, unmetCondition } = judge({ client: clients[column], fault, durable, promotionMs, ours, plain })
        if (unmetCondition) {
          console.error(`${where}: condition not met: ${unmetCondition}`)
          unmetConditions++
        }
        if (!failure) continue
        console.error(`${where}: ${failure}`, ours.written ?? ours.rejected ?? '')
        process.exitCode = 1
      }
    }
  }
}

if (!values.only && !durable && !hooks && !(await trySnippets())) process.exitCode = 1
if (unmetConditions > 0) console.log(`Conditions not met: ${unmetConditions}`)
