import { AsyncLocalStorage } from 'node:async_hooks'
import { registration, setRegistration } from '../base/registration.js'
import { readVariables } from '../options/variables.js'
import { watchCallers } from './callers.js'
import { Copies } from './copies.js'
import { isNodeRedis } from './libraries.js'
import { watchModules } from './modules.js'
import { Notices } from './notices.js'

if (registration() === undefined) {
  const variables = readVariables(process.env)
  setRegistration({ isSilent: variables.log === 'off', outside: AsyncLocalStorage.snapshot() })
  const notices = new Notices(variables)
  const copies = new Copies(variables, notices)
  watchModules((module, when) => {
    copies.inspect(module, when)
    if (isNodeRedis(module.filename)) notices.loadedNodeRedis(module.filename)
  })
  if (variables.log !== 'off') watchCallers((script) => notices.connecting(script))
}
