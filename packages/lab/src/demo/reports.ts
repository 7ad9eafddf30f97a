import { subscribe, unsubscribe } from 'node:diagnostics_channel'
import type { WritesLostEvent } from '@switchmaster/client'
import { count } from '../harness.js'

export type Bounds = Pick<WritesLostEvent, 'atLeast' | 'atMost'>

const CHANNEL = 'switchmaster:writes-lost'

export const showBounds = ({ atLeast, atMost }: Bounds): string =>
  atLeast === atMost ? count(atMost) : `${count(atLeast)}-${count(atMost)}`

/** Announces and adds up the `writes-lost` reports of this process, until it is disposed of. */
export class Reports implements Disposable {
  total: Bounds = { atLeast: 0, atMost: 0 }
  readonly #listener: (message: unknown) => void

  constructor(say: (text: string) => void) {
    this.#listener = (message) => {
      const event = message as WritesLostEvent
      this.total = { atLeast: this.total.atLeast + event.atLeast, atMost: this.total.atMost + event.atMost }
      say(`writes-lost: ${showBounds(event)} acknowledged writes`)
    }
    subscribe(CHANNEL, this.#listener)
  }

  [Symbol.dispose](): void {
    unsubscribe(CHANNEL, this.#listener)
  }
}
