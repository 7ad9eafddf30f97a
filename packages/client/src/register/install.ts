import { AsyncLocalStorage } from 'node:async_hooks'
import { registration, setRegistration } from '../base/registration.js'
import { readVariables } from '../options/variables.js'
import { Copies } from './copies.js'
import { watchModules } from './modules.js'
import { Notices } from './notices.js'

if (registration() === undefined) {
  const variables = readVariables(process.env)
  setRegistration({ isSilent: variables.log === 'off', outside: AsyncLocalStorage.snapshot() })
  const copies = new Copies(variables, new Notices(variables))
  watchModules((module, when) => copies.inspect(module, when))
}
