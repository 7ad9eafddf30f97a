import { fork } from 'node:child_process'

type Methods = Record<string, (...args: never[]) => Promise<unknown>>

/** A child process that runs one client, so that clients share no heap, compiled code or event loop. */
export interface Subprocess<Api extends Methods> extends Disposable {
  /** Only one call may be pending. */
  call<Name extends keyof Api>(name: Name, ...args: Parameters<Api[Name]>): Promise<Awaited<ReturnType<Api[Name]>>>
}

/** Starts a module that calls {@link serve}. */
export const startSubprocess = <Api extends Methods>(
  module: URL,
  env: Readonly<Record<string, string>> = {},
): Subprocess<Api> => {
  // With `reconnectOnError`, ioredis adds a listener to its socket for each refused command.
  const execArgv = [...process.execArgv, '--expose-gc', '--disable-warning=MaxListenersExceededWarning']
  const child = fork(module, { env: { ...process.env, ...env }, execArgv })
  return {
    call: (name, ...args) =>
      new Promise((resolve, reject) => {
        const fail = (): void => reject(new Error(`A client process exited during ${String(name)}().`))
        child.once('exit', fail)
        child.once('message', ({ result, error }: { result: never; error?: string }) => {
          child.off('exit', fail)
          if (error === undefined) resolve(result)
          else reject(new Error(error))
        })
        child.send({ name, args }, (error) => error && fail())
      }),
    [Symbol.dispose]: () => void child.kill('SIGKILL'),
  }
}

/** Replies to the calls of the parent process, and exits with it. */
export const serve = (api: Methods): void => {
  process.on('disconnect', () => process.exit(0))
  process.on('message', async ({ name, args }: { name: string; args: never[] }) => {
    try {
      process.send?.({ result: await api[name]?.(...args) })
    } catch (error) {
      process.send?.({ error: String(error) })
    }
  })
}

/** Ends all of these processes at the end of a `using` scope. */
export const endAll = (children: readonly Disposable[]): Disposable => ({
  [Symbol.dispose]() {
    for (const child of children) child[Symbol.dispose]()
  },
})
