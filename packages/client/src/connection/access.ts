import { type Address, sameAddress } from '../base/address.js'
import type { UserPermissions } from '../server/permissions.js'
import type { MasterWatch } from '../topology/master-watch.js'
import type { Watcher } from '../topology/watcher.js'
import type { ClientSettings } from './settings.js'

/** What it takes to reach the servers of one cluster, sentinels and data nodes, with a client's own secrets. */
export interface Access {
  readonly watcher: Watcher
  readonly watch: MasterWatch
  readonly settings: ClientSettings
}

/** What the client's current user may call on the master. */
export const permissionsOf = ({ watch, settings }: Pick<Access, 'watch' | 'settings'>): UserPermissions =>
  watch.facts.permissions.of(settings.username?.())

/** What the client's current user may call on any data node. */
export const permissionsOn = (node: Address, access: Pick<Access, 'watch' | 'settings'>): UserPermissions =>
  sameAddress(node, access.watch.master)
    ? permissionsOf(access)
    : access.watch.facts.permissions.onReplica(access.settings.username?.(), node)
