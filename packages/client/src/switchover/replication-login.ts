import { type Address, formatAddress } from '../base/address.js'
import { within } from '../base/within.js'
import { dialNode } from '../connection/connect-to.js'
import type { ClientSettings } from '../connection/settings.js'
import { exchange } from '../server/exchange.js'
import { authCommand } from '../server/role.js'
import { SwitchoverRefusedError } from './errors.js'
import { type Config, lacksMasterauth, replicationLogin } from './preflight.js'

const LOGIN_TIMEOUT_MS = 1000

/**
 * Authenticates to `peer` as a node with this configuration would in order to replicate from it. Resolves with what is
 * wrong, or `undefined` where the login works, the configuration is unknown or `peer` does not answer.
 */
export const loginRefusal = async (
  peer: Address,
  config: Config,
  settings: ClientSettings,
): Promise<string | undefined> => {
  if (config.masterauth === undefined) return undefined
  const auth = authCommand(replicationLogin(config) ?? {})
  const [reply] = await within({ clock: settings.clock, ms: LOGIN_TIMEOUT_MS }, async (signal) => {
    const socket = await dialNode(peer, settings, signal)
    return exchange(socket, [auth ?? ['PING']], signal).finally(() => socket.destroy())
  }).catch(() => [])
  if (!(reply instanceof Error)) return undefined
  if (auth) return `its masterauth is rejected (${reply.message})`
  return lacksMasterauth(config, reply.message.startsWith('NOAUTH')) ? 'it has no masterauth' : undefined
}

/** Refuses a master that could not replicate from one of the candidates after its demotion. */
export const checkReplicationLogin = async (
  master: Address,
  config: Config,
  candidates: readonly Address[],
  settings: ClientSettings,
): Promise<void> => {
  await Promise.all(
    candidates.map(async (candidate) => {
      const refusal = await loginRefusal(candidate, config, settings)
      if (refusal === undefined) return
      throw new SwitchoverRefusedError(
        'masterauth',
        `${formatAddress(master)} could not replicate from ${formatAddress(candidate)} after the switchover, because ${refusal}: set masterauth (and masteruser) on every node, the master included`,
      )
    }),
  )
}
