import { formatAddress } from '../base/address.js'
import type { Flags } from './flags.js'
import { printable } from './printable.js'
import type { ExitCode, Surroundings } from './surroundings.js'
import { watching } from './watching.js'

/** `switchmaster master` */
export const master = (flags: Flags, surroundings: Surroundings): Promise<ExitCode> =>
  watching(flags, surroundings, ({ master, watch }) => {
    const { host, port } = master
    const asJson = (): string => JSON.stringify({ name: watch.name, host, port, epoch: watch.topology.epoch })
    surroundings.stdout(`${flags.json ? asJson() : printable(formatAddress(master))}\n`)
    return 0
  })
