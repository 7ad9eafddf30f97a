import Module, { createRequire } from 'node:module'

/** `earlier` means that the module was loaded before the watch began, so others may already hold its exports. */
export type When = 'now' | 'earlier'

interface Loadable extends NodeJS.Module {
  load(...args: unknown[]): unknown
}

/**
 * Reports each CommonJS module when it has run, before its importer gets its exports. ioredis is CommonJS, so it passes
 * here for `import` too. `module.registerHooks()` could only rewrite its source, is missing before Node.js 22.15, and
 * takes part in loading every other module of the application.
 */
export const watchModules = (report: (module: NodeJS.Module, when: When) => void): void => {
  const prototype = Module.prototype as Loadable
  const { load } = prototype
  prototype.load = function (...args) {
    const result = load.apply(this, args)
    report(this, 'now')
    return result
  }
  for (const module of Object.values(createRequire(process.execPath).cache))
    if (module?.loaded) report(module, 'earlier')
}
