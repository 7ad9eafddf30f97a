import Module, { createRequire } from 'node:module'

/** `earlier` means that the module was loaded before the watch began, so others may already hold its exports. */
export type When = 'before-run' | 'after-run' | 'earlier'

interface Loadable extends NodeJS.Module {
  load(...args: unknown[]): unknown
}

/**
 * Reports each CommonJS module before its importer gets its exports. ioredis is CommonJS, so it passes here for `import`
 * too. `module.registerHooks()` could only rewrite its source, and takes part in loading every other module of the
 * application.
 */
export const watchModules = (report: (module: NodeJS.Module, when: When) => void): void => {
  const { cache } = createRequire(process.execPath)
  const prototype = Module.prototype as Loadable
  const { load } = prototype
  prototype.load = function (...args) {
    const result = load.apply(this, args)
    report(this, 'after-run')
    return result
  }
  // If a loader's hook supplies the source of a module, Node.js runs it without `load()`. It still enters the cache first.
  const onEntry: ProxyHandler<object> = {
    set: (target, filename, module, receiver) => {
      if (module instanceof Module && module.filename && !module.loaded) report(module, 'before-run')
      return Reflect.set(target, filename, module, receiver)
    },
  }
  Object.setPrototypeOf(cache, new Proxy(Object.create(Object.getPrototypeOf(cache)), onEntry))
  for (const module of Object.values(cache)) if (module?.loaded) report(module, 'earlier')
}
