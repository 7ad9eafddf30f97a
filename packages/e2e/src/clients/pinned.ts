import { Redis } from 'ioredis'
import { HarnessError } from '../base/errors.js'
import { openLink } from '../clusters/link.js'
import { type ClientAdapter, observed, type TrafficClient } from './adapter.js'
import { type IoredisOptions, trafficOf } from './ioredis.js'
import { type ClientSettings, settingsFrom, userOf } from './settings.js'

const firstMaster = async ({ sentinels, name, sentinelPassword, tls }: ClientSettings): Promise<IoredisOptions> => {
  const credentials = {
    ...(sentinelPassword === undefined ? {} : { password: sentinelPassword }),
    ...(tls ? { tls } : {}),
  }
  const link = await openLink({ ...sentinels[0], ...credentials })
  const address = (await link.call('SENTINEL', 'GET-MASTER-ADDR-BY-NAME', name)) as [string, string] | null
  link.disconnect()
  if (address === null) throw new HarnessError('NO_MASTER', `The sentinel does not monitor a master named ${name}.`)
  return { host: address[0], port: Number(address[1]) }
}

/** A deliberately broken client that resolves the master only once. Use it to verify that the checks can fail. */
export const pinned: ClientAdapter = {
  name: 'pinned',
  open: ({ env, key }) => {
    const settings = settingsFrom(env)
    const { tls } = settings
    let closed = false
    const opening = observed(
      firstMaster(settings).then((address): TrafficClient => {
        if (closed) throw new HarnessError('CLOSED', 'The client was closed before it connected.')
        return trafficOf(new Redis({ ...address, ...userOf(settings), ...(tls ? { tls } : {}) }), key)
      }),
    )
    return {
      ready: async () => (await opening).ready(),
      write: async (id) => (await opening).write(id),
      read: async () => (await opening).read?.() ?? Number.NaN,
      close: async () => {
        closed = true
        await opening.then(
          (client) => client.close(),
          () => {},
        )
      },
    }
  },
}
