import { queueMicrotask } from './clock.js'

/** A listener that throws is its owner's affair: reported like any uncaught error, but after our work is done. */
export const tellListeners = (emit: () => void): void => {
  try {
    emit()
  } catch (error) {
    queueMicrotask(() => {
      throw error
    })
  }
}
