import { readFileSync } from 'node:fs'
import { createRequire, isBuiltin } from 'node:module'
import { dirname } from 'node:path'
import { compileFunction } from 'node:vm'

/** Loads a CommonJS module by its absolute path. */
export type Require = (file: string) => unknown

interface CompiledModule {
  readonly run: ReturnType<typeof compileFunction>
  readonly require: NodeJS.Require
  readonly resolved: Map<string, string>
}

const require = createRequire(import.meta.url)
const compiled = new Map<string, CompiledModule>()

/** The client keeps state in its modules. Its dependencies keep none, and run faster if they stay optimized. */
const isShared = (file: string): boolean =>
  isBuiltin(file) || !file.endsWith('.js') || /\/node_modules\/(?!@switchmaster\/|.*\/node_modules\/)/.test(file)

const compile = (filename: string): CompiledModule => {
  const parameters = ['exports', 'require', 'module', '__filename', '__dirname']
  const run = compileFunction(readFileSync(filename, 'utf8'), parameters, { filename })
  const module = { run, require: createRequire(filename), resolved: new Map() }
  compiled.set(filename, module)
  return module
}

/** Returns a loader with an empty cache, as a new process has. Each file is compiled only once, which is most of the cost. */
export const freshRequire = (): Require => {
  const modules = new Map<string, { exports: unknown }>()
  const load: Require = (file) => {
    const loaded = modules.get(file)
    if (loaded) return loaded.exports
    if (isShared(file)) return require(file)
    const { run, require: real, resolved } = compiled.get(file) ?? compile(file)
    const requireHere = (id: string): unknown => {
      if (!resolved.has(id)) resolved.set(id, real.resolve(id))
      return load(resolved.get(id) as string)
    }
    const module = { exports: {} }
    modules.set(file, module)
    run.call(module.exports, module.exports, Object.assign(requireHere, real), module, file, dirname(file))
    return module.exports
  }
  return load
}
