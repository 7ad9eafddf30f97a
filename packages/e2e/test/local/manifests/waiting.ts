import { until } from '../../../src/until.js'
import type { ScriptedPod } from './scripted-pod.js'

const WAITS = /WAITING: .*(refused by|a different port|the Service ports|the running pods know)/

/** Waits until a pod says, behind this mark of its log, that it waits because it is not understood. */
export const waiting = (pod: ScriptedPod, mark: number): Promise<true> =>
  until(() => WAITS.test(pod.output(mark)) || undefined, {
    timeoutMs: 15_000,
    what: `${pod.name} to say why it waits`,
    explain: () => pod.output(mark),
  })

/** Starts a pod again after a SIGKILL; resolves with the mark of its log. */
export const restarted = async (pod: ScriptedPod): Promise<number> => {
  await pod.kill()
  const mark = pod.output().length
  pod.start()
  return mark
}
