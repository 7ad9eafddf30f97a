import { expect } from 'vitest'
import { test } from '../../../../e2e/test/kind/kind.js'
import { fill, kept } from '../hold/state.js'

/** Writes over the middle of what a server loads when it starts. */
const DAMAGE = `
for file in /data/appendonlydir/*.base.rdb; do
  printf '????????' | dd of="$file" bs=1 seek="$(($(wc -c <"$file") / 2))" conv=notrunc
done`

test.for(['replica', 'master'] as const)(
  'a %s with damaged data puts it aside and copies everything anew',
  {
    timeout: 400_000,
  },
  async (role, { start }) => {
    const cluster = await start({ hint: 'damaged' })
    await fill(cluster, 100)
    const [replica = cluster.master] = cluster.replicas
    const ill = role === 'master' ? cluster.master : replica
    const { code } = await cluster.namespace.exec(ill.name, ['sh', '-c', DAMAGE])
    expect(code).toBe(0)
    await cluster.faults.kill(ill)
    await cluster.start(ill)
    await cluster.waitHealthy({ timeoutMs: 240_000 })
    expect(await kept(cluster, 100)).toBe(100)
    expect((await cluster.namespace.exec(ill.name, ['ls', '/data/damaged'])).stdout).toContain('appendonlydir')
  },
)
