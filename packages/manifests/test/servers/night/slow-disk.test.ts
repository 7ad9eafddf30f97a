import { rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { expect, test } from 'vitest'
import { findRedisServer } from '../../../../e2e/src/clusters/local/binary.js'
import { buildPreload } from '../../../../e2e/src/clusters/local/preload.js'
import { ScriptedCluster } from '../scripted-cluster.js'
import type { ScriptedPod } from '../scripted-pod.js'

/** Each sync takes 5 ms, and does not return while the file that STALL_FILE names exists. */
const SLOW_SYNC = `
#include <stdlib.h>
#include <sys/syscall.h>
#include <unistd.h>

static int slowly(long call, int fd) {
  do usleep(5000); while (access(getenv("STALL_FILE"), F_OK) == 0);
  return syscall(call, fd);
}
int fdatasync(int fd) { return slowly(SYS_fdatasync, fd); }
int fsync(int fd) { return slowly(SYS_fsync, fd); }
`

test('a slow disk causes no failover, and a long stall at most one', { timeout: 300_000 }, async (context) => {
  if (process.platform !== 'linux') return context.skip('needs Linux')
  await using cluster = await ScriptedCluster.prepare({ 'down-after-ms': '2500', 'failover-timeout-ms': '10000' })
  const library = join(cluster.config, 'slow-sync.so')
  await buildPreload({ purpose: 'a slow disk', source: SLOW_SYNC }, library, [findRedisServer(undefined, process.env)])
  const stallFile = ({ name }: ScriptedPod): string => join(cluster.config, `${name}.stall`)
  for (const pod of cluster.pods) pod.start({ LD_PRELOAD: library, STALL_FILE: stallFile(pod) })
  await cluster.healthy()

  const confirmed: string[] = []
  const finished = new AbortController()
  const writing = (async () => {
    for (let index = 0; !finished.signal.aborted; index++)
      try {
        const master = await cluster.master()
        const [, replicas] = await Promise.all([master.ask('SET', `key-${index}`, 1), master.ask('WAIT', 1, 1000)])
        if (Number(replicas) > 0) confirmed.push(`key-${index}`)
      } catch {
        await sleep(100)
      }
  })()
  const switches = (): number =>
    Math.max(...cluster.sentinels.map((sentinel) => sentinel.output().split('+switch-master').length - 1))
  const failoversAfterStall = async (pods: readonly ScriptedPod[], ms: number): Promise<number> => {
    const before = switches()
    for (const pod of pods) writeFileSync(stallFile(pod), '')
    await sleep(ms)
    for (const pod of pods) rmSync(stallFile(pod))
    // A second failover would begin within this time.
    await sleep(25_000)
    await cluster.healthy()
    return switches() - before
  }
  try {
    expect(await failoversAfterStall(cluster.nodes, 1000)).toBe(0)
    expect(await failoversAfterStall([await cluster.master()], 6000)).toBe(1)
    expect(await failoversAfterStall(cluster.nodes, 6000)).toBeLessThanOrEqual(1)
  } finally {
    finished.abort()
    await writing
  }
  expect(await (await cluster.master()).ask('EXISTS', ...confirmed)).toBe(confirmed.length)
})
