import { readFileSync } from 'node:fs'
import { createRequire, isBuiltin } from 'node:module'
import { dirname } from 'node:path'
import { compileFunction } from 'node:vm'

const require = createRequire(import.meta.url)

/** The client keeps state in its modules. Its dependencies keep none. */
const isShared = (file: string): boolean =>
  isBuiltin(file) || !file.endsWith('.js') || /\/node_modules\/(?!@switchmaster\/|.*\/node_modules\/)/.test(file)

/** A module's state is its variables and the objects that it constructs. Weak collections need no reset. */
const STATE = /^(?:let (\w+)(?: = (.*))?|(?:const )?([\w.]+) = (new (?!Weak|RegExp|(?:Set|Map)\([^)]).*));$/gm

/** Makes a compiled module return a function that initializes its state again. */
const withReset = (source: string): string => {
  const assignments: string[] = []
  const body = source.replace(STATE, (line, variable, value, constant, object) => {
    assignments.push(`${variable ?? constant} = ${value ?? object};`)
    return line.replace(/^const/, 'let  ')
  })
  return `${body}\nreturn () => { ${assignments.join(' ')} }`
}

/**
 * One copy of the client's modules, for one simulated process at a time. It is reset between runs instead of loaded again,
 * because new classes would invalidate all optimized code.
 */
export class ModuleCopy {
  /** A bundler writes state in other forms than the compiler, so the published client is loaded again for each run. */
  isReusable = true
  readonly #modules = new Map<string, { exports: unknown }>()
  readonly #resets: (() => void)[] = []

  /** Gives the modules the state that they have in a new process. */
  reset(): void {
    for (const reset of this.#resets) reset()
  }

  /** Loads a CommonJS module by its absolute path. */
  require(filename: string): unknown {
    const loaded = this.#modules.get(filename)
    if (loaded) return loaded.exports
    if (isShared(filename)) return require(filename)
    const parameters = ['exports', 'require', 'module', '__filename', '__dirname']
    this.isReusable &&= /\/client\/dist\//.test(filename)
    const run = compileFunction(withReset(readFileSync(filename, 'utf8')), parameters, { filename })
    const real = createRequire(filename)
    const requireHere = Object.assign((id: string) => this.require(real.resolve(id)), real)
    const module = { exports: {} }
    this.#modules.set(filename, module)
    this.#resets.push(run.call(module.exports, module.exports, requireHere, module, filename, dirname(filename)))
    return module.exports
  }
}
