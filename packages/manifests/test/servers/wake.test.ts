import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { until } from '../../../e2e/src/base/wait.js'
import { ScriptedCluster } from './scripted-cluster.js'
import type { ScriptedPod } from './scripted-pod.js'

const roleOf = async (pod: ScriptedPod): Promise<string> => ((await pod.ask('ROLE')) as [string])[0]

describe.each(['false', 'true'])('in the wake of a plain failover, with failover-hook=%s', (hook) => {
  let cluster: ScriptedCluster
  beforeAll(async () => {
    cluster = await ScriptedCluster.prepare({ 'failover-hook': hook })
    for (const pod of cluster.pods) pod.start()
    await cluster.healthy()
  })
  afterAll(async () => {
    await cluster?.[Symbol.asyncDispose]()
  })

  /** Fails over as an operator does by hand, and resolves with both masters as soon as there are two. */
  const failedOver = async (): Promise<readonly [former: ScriptedPod, promoted: ScriptedPod]> => {
    const former = await cluster.healthy()
    await cluster.sentinels[0]?.ask('SENTINEL', 'FAILOVER', 'mymaster')
    const promoted = await until(
      async () => {
        for (const node of cluster.nodes) if (node !== former && (await roleOf(node)) === 'master') return node
        return undefined
      },
      { everyMs: 20, timeoutMs: 10_000, what: 'a replica to be promoted' },
    )
    return [former, promoted]
  }

  /** A master takes writes once a replica follows it. */
  const write = (pod: ScriptedPod, value: string): Promise<true> =>
    until(async () => (await pod.ask('SET', 'written', value)) === 'OK' || undefined, {
      timeoutMs: 20_000,
      what: `${pod.name} to take a write`,
    })

  test('the former master follows before the sentinels would make it', async () => {
    // A master follows only a replica that its script has seen in sync. After any other promotion, it rejects writes.
    await (await cluster.healthy()).checked()
    const [former, promoted] = await failedOver()
    await write(promoted, 'since')
    await until(async () => (await roleOf(former)) === 'slave' || undefined, {
      timeoutMs: 20_000,
      what: 'the former master to follow',
    })
    // The hook may demote it before its own monitor does.
    if (hook === 'false') expect(former.output()).toContain(`promoted 127.0.0.1:${promoted.port}: becoming its replica`)
    expect(await cluster.healthy()).toBe(promoted)
    expect(await promoted.ask('GET', 'written')).toBe('since')
    // The former master applies what it has received only when the hook's pause ends, which can be after the sentinels agree.
    await expect.poll(() => former.ask('GET', 'written'), { timeout: 5_000 }).toBe('since')
  })

  test('the former master hands nothing over when its pod ends', async () => {
    const [former, promoted] = await failedOver()
    await write(promoted, 'then')
    await former.run('prestop.sh')
    await former.kill()
    former.start()
    expect(await cluster.healthy()).toBe(promoted)
    expect(await former.askAfterFailover('GET', 'written')).toBe('then')
  })

  test('a switchover waits until there is one master, and goes to none that lacks anything', async () => {
    const [, promoted] = await failedOver()
    await write(promoted, 'last')
    const { code, output } = await (cluster.sentinels[1] as ScriptedPod).run('switchmaster.sh', 'switchover')
    expect({ code, output }).toEqual({ code: 0, output: expect.stringContaining('switched over to') })
    expect(await (await cluster.healthy()).ask('GET', 'written')).toBe('last')
  })
})
