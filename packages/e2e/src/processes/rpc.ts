import { HarnessError } from '../base/errors.js'
import type { Response, RpcMethods } from './rpc-server.js'
import { nodeCommand, Subprocess, type SubprocessOptions } from './subprocess.js'

export interface RpcOptions extends Omit<SubprocessOptions, 'ipc'> {
  readonly args?: readonly string[]
  /** Options for Node.js, after those of this process. */
  readonly execArgv?: readonly string[]
}

/** Runs a module that calls `serveRpc()`, and calls its functions. */
export class RpcProcess<Api extends RpcMethods> extends Subprocess {
  readonly #pending = new Map<number, (response?: Response) => void>()
  #lastId = 0

  constructor(module: URL, { args, execArgv = [], ...options }: RpcOptions = {}) {
    super(nodeCommand(module, args, [...process.execArgv, ...execArgv]), { ...options, ipc: true })
    this.child.on('message', (response: Response) => this.#pending.get(response.id)?.(response))
    void this.exited.then(() => {
      for (const settle of this.#pending.values()) settle()
    })
  }

  /** Rejects with the function's error, or with `CLIENT_FAILED` if the process exits first. */
  async call<Name extends keyof Api & string>(
    name: Name,
    ...args: Parameters<Api[Name]>
  ): Promise<Awaited<ReturnType<Api[Name]>>> {
    const id = ++this.#lastId
    const response = await new Promise<Response | undefined>((resolve) => {
      if (this.hasExited) return resolve(undefined)
      this.#pending.set(id, resolve)
      // Sending fails only if the process is ending, and its exit settles the call.
      this.child.send({ id, name, args }, () => {})
    })
    this.#pending.delete(id)
    if (response === undefined) {
      throw new HarnessError('CLIENT_FAILED', `A child process exited during ${name}().\n${this.output}`.trim())
    }
    if (response.error !== undefined) throw new Error(response.error)
    return response.result as Awaited<ReturnType<Api[Name]>>
  }
}
