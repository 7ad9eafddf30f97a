import { equal } from 'node:assert'
import { channel } from 'node:diagnostics_channel'
import { logTo } from '@switchmaster/client'
import pino from 'pino'

const lines = []
const stop = logTo(pino({}, { write: (line) => lines.push(JSON.parse(line).msg) }))
channel('switchmaster:command-uncertain').publish({ masterName: 'mymaster', command: 'incr' })
stop()
equal(lines.join(), 'mymaster: INCR may have been executed: its reply was lost')
