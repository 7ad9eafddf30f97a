import type { ScriptedPod } from '../scripted-pod.js'

/** Starts containers again that end, as the kubelet does. */
export const tended = (pods: readonly ScriptedPod[]): Disposable => {
  let over = false
  for (const pod of pods)
    void (async () => {
      while (!over) {
        await pod.ended()
        if (!over) pod.start()
      }
    })()
  return {
    [Symbol.dispose]: () => {
      over = true
    },
  }
}
