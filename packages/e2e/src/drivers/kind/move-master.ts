import { HarnessError } from '../../errors.js'
import type { KindCluster } from './cluster.js'

/** Moves the master to the Redis pod `to` by running `switchmaster.sh switchover` in the pod `from` (default: `to`). */
export const moveMaster = async (cluster: KindCluster, to: string, from: string = to): Promise<void> => {
  const command = ['sh', '/scripts/switchmaster.sh', 'switchover', to]
  const { code, stdout, stderr } = await cluster.namespace.exec(from, command, { timeoutMs: 60_000 })
  if (code !== 0) throw new HarnessError('COMMAND_FAILED', `The master was not moved to ${to}: ${stdout}${stderr}`)
}
