import { RECEIPT } from './lua.js'

/** A member of the marker that shows that one transaction has run. It has the score of a record, and is dropped like one. */
export interface Receipt {
  readonly member: string
  /** The positions that it proves. For a transaction of the application, both are that of its EXEC. */
  readonly first: number
  readonly last: number
}

/** A member can still have the score of the earlier transaction that used its name. */
export const isStoredAs = ({ last }: Receipt, score: unknown): boolean => Number(String(score)) === -last

/** Names the receipts of one marker. Names are reused, because a user without scripts may be unable to remove members. */
export class Receipts {
  /** The latest receipt with each name, oldest first. */
  readonly #latest: Receipt[] = []
  #inDoubt: readonly Receipt[] = []

  issue(first: number, last: number, delivered: number): Receipt {
    const reused = (this.#latest[0]?.last ?? Infinity) <= delivered ? this.#latest.shift() : undefined
    const receipt = { member: reused?.member ?? `${RECEIPT}${this.#latest.length}`, first, last }
    this.#latest.push(receipt)
    return receipt
  }

  connectionLost(): void {
    this.#inDoubt = [...this.#latest]
  }

  /** The receipts of lost connections whose commands still wait for a result. */
  inDoubt(delivered: number): readonly Receipt[] {
    this.#inDoubt = this.#inDoubt.filter(({ last }) => last > delivered)
    return this.#inDoubt
  }
}
