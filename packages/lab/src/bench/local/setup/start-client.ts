import { type RpcMethods, RpcProcess } from '@switchmaster/e2e/internal'

/** Runs a client in its own process, so that clients share no heap, compiled code or event loop. */
export const startClientProcess = <Api extends RpcMethods>(
  module: URL,
  env: Readonly<Record<string, string>> = {},
): RpcProcess<Api> =>
  new RpcProcess(module, {
    env: { ...process.env, ...env },
    // With `reconnectOnError`, ioredis adds a listener to its socket for each refused command.
    execArgv: ['--expose-gc', '--disable-warning=MaxListenersExceededWarning'],
    inheritOutput: true,
  })
