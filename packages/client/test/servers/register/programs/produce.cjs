// Adds jobs until a line arrives on stdin. Then it prints how many of those that were accepted are not in the queue.
const { setTimeout: sleep } = require('node:timers/promises')
const { Queue } = require('bullmq')

const queue = new Queue(`jobs-${process.pid}`, { connection: JSON.parse(process.env.OPTIONS) })
queue.on('error', () => {})

let isStopped = false
process.stdin.once('data', () => {
  isStopped = true
  process.stdin.destroy()
})

const main = async () => {
  await queue.waitUntilReady()
  console.log('adding')
  let accepted = 0
  while (!isStopped) {
    await queue.add('job', { id: accepted++ })
    await sleep(5)
  }
  const there = new Set((await queue.getWaiting()).map(({ data }) => data.id))
  console.log(`${accepted - there.size} of ${accepted} lost`)
  await queue.close()
}

void main()
