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

export class Violation extends Error {
  readonly check: Check

  constructor(check: Check, message: string) {
    super(`${check}: ${message}`)
    this.check = check
  }
}

/** Fails the run from code that the client calls, which might catch an exception. */
export const report = (check: Check, message: string): void =>
  process.nextTick(() => {
    throw new Violation(check, message)
  })
