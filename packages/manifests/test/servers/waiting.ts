import { until } from '../../../e2e/src/base/wait.js'
import type { ScriptedPod } from './scripted-pod.js'

const WAITS = /WAITING: .*(refused by|a different port|the Service ports|the running pods know)/

/** Waits until a pod says, behind this mark of its log, that it waits because it is not understood. */
export const waiting = (pod: ScriptedPod, mark: number): Promise<true> =>
  until(() => WAITS.test(pod.output(mark)) || undefined, {
    timeoutMs: 15_000,
    what: `${pod.name} to say why it waits`,
    explain: () => pod.output(mark),
  })

/** Waits until a pod has logged this text behind the mark. */
export const logged = (pod: ScriptedPod, text: string, mark = 0, timeoutMs = 30_000): Promise<true> =>
  until(() => pod.output(mark).includes(text) || undefined, {
    timeoutMs,
    what: `${pod.name} to log "${text}"`,
    explain: () => pod.output(mark),
  })

/** Makes these pods too slow to reply, until the result is disposed. */
export const slow = (pods: readonly ScriptedPod[]): Disposable => {
  const stopped = pods.map((pod) => pod.stop())
  return {
    [Symbol.dispose]: () => {
      for (const one of stopped) one[Symbol.dispose]()
    },
  }
}

/** Starts a pod again after a SIGKILL; resolves with the mark of its log. */
export const restarted = async (pod: ScriptedPod): Promise<number> => {
  await pod.kill()
  const mark = pod.output().length
  pod.start()
  return mark
}
