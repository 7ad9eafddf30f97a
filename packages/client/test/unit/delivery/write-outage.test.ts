import { expect, it, onTestFinished } from 'vitest'
import { WriteOutage } from '../../../src/delivery/write-outage.js'
import { listen } from '../../../src/listen.js'

const [one, other] = [{}, {}]
const wait = { reason: 'replicas', message: '' } as const
const period = (since: number, seenAt: number) => ({ since, seenAt, expiresAt: seenAt + 1000 })

const bothWaiting = () => {
  const heard: unknown[] = []
  onTestFinished(
    listen({
      'writes-waiting': ({ reason }) => heard.push(reason),
      'writes-resumed': ({ outageMs }) => heard.push(outageMs),
    }),
  )
  const outage = new WriteOutage('mymaster')
  for (const client of [one, other]) outage.waiting(client, period(0, 1000), wait)
  return { outage, heard }
}

it('reports no recovery while another client waits, or when that client gives up', () => {
  const { outage, heard } = bothWaiting()
  outage.succeeded(one, 1100)
  outage.waiting(other, period(0, 1250), wait)
  outage.review(9000)
  outage.forget(other, 9000)
  expect(heard).toEqual(['replicas'])
  outage.waiting(one, period(10_000, 11_000), wait)
  outage.succeeded(one, 11_500)
  expect(heard).toEqual(['replicas', 'replicas', 1500])
})

it('does not wait for a client that has stopped writing', () => {
  const { outage, heard } = bothWaiting()
  outage.succeeded(one, 1100)
  outage.review(2000)
  expect(heard).toEqual(['replicas', 1100])
})

it('reports a slow wait once more when it turns out to be a failure', () => {
  const heard: unknown[] = []
  onTestFinished(listen({ 'writes-waiting': ({ isOnlySlow }) => heard.push(isOnlySlow) }))
  const outage = new WriteOutage('mymaster')
  for (const isOnlySlow of [true, true, false, false, true])
    outage.waiting(one, period(0, 1000), { ...wait, isOnlySlow })
  expect(heard).toEqual([true, false])
})
