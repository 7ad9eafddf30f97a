import { type LocalCluster, type LocalOptions, startLocal } from '../../../../e2e/src/index.js'

/**
 * A master that nobody watches. Its sentinel would find others through a replica that changes sides, and have a say in what
 * that one does.
 */
export const loneMaster = async (options: LocalOptions = {}): Promise<LocalCluster> => {
  const lone = await startLocal({ ...options, replicas: 0, sentinels: 1 })
  for (const sentinel of lone.sentinels) await lone.kill(sentinel)
  return lone
}
