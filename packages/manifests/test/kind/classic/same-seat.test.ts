import { expect, test } from 'vitest'
import { until } from '../../../../e2e/src/base/wait.js'
import { startClassic } from './classic.js'

test('of two sentinels in the same seat one gives way, and takes the seat that is free', async () => {
  await using classic = await startClassic()
  const { namespace } = classic
  const seats = (await classic.look()).sentinels.map(({ id }) => id).sort()

  // Two newcomers take the same dead one's seat only if they ask within the same instant. Here one is put there: the one
  // with the greatest address, which is the one that gives way.
  const [, stays, yields] = (await classic.sentinelPods())
    .map(({ metadata, status }) => ({ pod: metadata?.name ?? '', address: status?.podIP ?? '' }))
    .sort((one, other) => (one.address < other.address ? -1 : 1))
  if (stays === undefined || yields === undefined) throw new Error('Expected three sentinels.')
  const ask = 'redis-cli -p 26379'
  const { stdout } = await namespace.exec(stays.pod, ['sh', '-c', `${ask} SENTINEL MYID`], { container: 'sentinel' })
  const sit = `sed -i 's/^sentinel myid .*/sentinel myid ${stdout.trim()}/' /data/sentinel.conf && ${ask} SHUTDOWN NOSAVE`
  classic.tell(`${yields.pod} takes the seat of ${stays.pod}`)
  await namespace.exec(yields.pod, ['sh', '-c', sit], { container: 'sentinel' })

  const gaveWay = async () =>
    (await namespace.logs(yields.pod, { container: 'sentinel' })).includes('Another sentinel took the same ID')
  await until(async () => ((await gaveWay()) ? true : undefined), {
    timeoutMs: 120_000,
    everyMs: 500,
    what: `${yields.pod} to give way`,
  })
  const { sentinels } = await classic.whole(3, 120_000)
  classic.tell('three sentinels in three seats')
  expect(sentinels.map(({ id }) => id).sort()).toEqual(seats)
})
