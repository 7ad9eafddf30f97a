export type Check =
  | 'bytes parse'
  | 'nothing follows QUIT'
  | 'one result'
  | 'own result'
  | 'executed once'
  | 'executed in order'
  | 'true outcome'
  | 'durable result'
  | 'life cycle'
  | 'delivered entries are freed'
  | 'no exception'

export class Violation extends Error {
  readonly check: Check

  constructor(check: Check, message: string) {
    super(`${check}: ${message}`)
    this.check = check
  }
}
