import { type RpcMethods, type RpcOptions, RpcProcess } from '@switchmaster/e2e/internal'

/** Linux can divide the processor by session, and each server has its own. */
export const OWN_SESSION = { detached: true } as const

/** Runs a client in its own process, so that clients share no heap, compiled code or event loop. */
export const startClientProcess = <Api extends RpcMethods>(
  module: URL,
  env: Readonly<Record<string, string>> = {},
  options: Pick<RpcOptions, 'detached'> = {},
): RpcProcess<Api> =>
  new RpcProcess(module, {
    ...options,
    env: { ...process.env, ...env },
    // With `reconnectOnError`, ioredis adds a listener to its socket for each refused command.
    execArgv: ['--expose-gc', '--disable-warning=MaxListenersExceededWarning'],
    inheritOutput: true,
  })
