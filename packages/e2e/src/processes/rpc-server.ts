// This file imports nothing, so that a child process can load it without the rest of the harness.

/** The functions that a child process offers. Their arguments and results travel as JSON. */
export type RpcMethods = Record<string, (...args: never[]) => unknown>

export interface Request {
  readonly id: number
  readonly name: string
  readonly args: never[]
}

export interface Response {
  readonly id: number
  readonly result?: unknown
  readonly error?: string
}

/** Replies to the calls of the parent's `RpcProcess`, and exits when the parent does. */
export const serveRpc = (api: RpcMethods): void => {
  process.on('disconnect', () => process.exit(0))
  process.on('message', async ({ id, name, args }: Request) => {
    try {
      const method = api[name]
      if (method === undefined) throw new Error(`The child process has no function ${name}().`)
      process.send?.({ id, result: await method(...args) } satisfies Response)
    } catch (error) {
      process.send?.({ id, error: String(error) } satisfies Response)
    }
  })
}
