import { readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { ScriptedPod } from '../scripted-pod.js'

/** Damages what a pod that has ended left on its volume, in the middle of a file. */
export const damage = (pod: ScriptedPod): void => {
  const folder = join(pod.data, 'appendonlydir')
  const [base = ''] = readdirSync(folder).filter((name) => name.endsWith('.base.rdb'))
  const content = readFileSync(join(folder, base))
  const middle = Math.trunc(content.length / 2)
  content.fill('?', middle, middle + 8)
  writeFileSync(join(folder, base), content)
}

/** Starts a pod whose server cannot load its data, and starts it again as the kubelet does. */
export const startTwice = async (pod: ScriptedPod): Promise<void> => {
  pod.start()
  await pod.ended()
  pod.start()
}
