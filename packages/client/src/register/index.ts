// `node --require @switchmaster/client/register app.js` gives this client to every package that loads ioredis.
// NODE_OPTIONS reaches every Node.js on a machine, so this file uses nothing that version 12 lacks.
import { nodeTooOld } from '../base/node-version.js'

const IOREDIS = /[\\/]built[\\/]connectors[\\/]SentinelConnector[\\/]index\.js$/

/** A process that never loads ioredis has nothing to miss, so only the others are told. */
const warnWhenIoredisLoads = (reason: string): void => {
  const prototype = Object.getPrototypeOf(module)
  const { load } = prototype
  let hasWarned = /^\W*off\W*$/i.test(String(process.env.SWITCHMASTER_LOG))
  prototype.load = function (this: unknown, filename: string, ...more: unknown[]): unknown {
    if (!hasWarned && IOREDIS.test(filename)) {
      hasWarned = true
      process.emitWarning(`ioredis is not replaced: ${reason}`, 'SwitchmasterWarning', 'SWITCHMASTER_NOT_REPLACED')
    }
    return load.call(this, filename, ...more)
  }
}

const tooOld = nodeTooOld(process.versions.node)
if (tooOld) warnWhenIoredisLoads(tooOld)
else require('./install.js')
