// Registers loader hooks of the kind that HOOKS names. Those with a source return it for CommonJS too, as coverage tools do.
import { readFileSync } from 'node:fs'
import module from 'node:module'
import { isMainThread } from 'node:worker_threads'

const { HOOKS } = process.env

const own = (url) => {
  const isSupplied = HOOKS.endsWith('with-source') && /\/(ioredis|iovalkey)\/built\/.*\.js$/.test(url)
  return isSupplied ? { format: 'commonjs', source: readFileSync(new URL(url), 'utf8'), shortCircuit: true } : undefined
}

export const load = (url, context, next) => own(url) ?? next(url, context)

if (isMainThread && HOOKS.startsWith('async')) module.register(import.meta.url)
else if (isMainThread) module.registerHooks({ load })
