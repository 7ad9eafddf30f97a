// `node --require @switchmaster/client/register app.js` gives this client to every package that loads ioredis.
import { isMainThread } from 'node:worker_threads'
import { nodeTooOld } from '../cli/node-version.js'
import { REGISTERED } from '../ioredis/second-copy.js'
import { Copies } from './copies.js'
import { watchModules } from './modules.js'
import { Notices, warn } from './notices.js'
import { readVariables } from './variables.js'

const register = (): void => {
  const tooOld = nodeTooOld(process.versions.node)
  if (tooOld) {
    if (isMainThread) warn('SWITCHMASTER_NOT_REPLACED', `ioredis is not replaced: ${tooOld}`)
    return
  }
  const { options, log } = readVariables(process.env)
  Object.defineProperty(globalThis, REGISTERED, { value: true })
  const notices = new Notices(log)
  const copies = new Copies(options, notices)
  watchModules((module, when) => copies.inspect(module, when))
  // Most worker threads, such as those of loggers and loaders, have no use for Redis.
  if (isMainThread) notices.expectClient()
}

if (!(REGISTERED in globalThis)) register()
