import { readLines, writeLine } from '../../pod/lines.js'
import { HistoryFile } from './history-file.js'
import { Program } from './program.js'
import type { ClientSettings, Order, Word } from './protocol.js'
import { reportUnhandled } from './reports.js'
import { compute } from './traffic/load.js'

const settings = JSON.parse(process.argv[2] ?? '') as ClientSettings
const history = new HistoryFile(settings.history)
const write = history.write.bind(history)
const say = (word: Word['word']): void => writeLine(process.stdout, { word } satisfies Word)

let program: Program | undefined

const obey = async (order: Order): Promise<void> => {
  switch (order.order) {
    case 'start':
      program = new Program(settings.options, write)
      await program.started()
      return say('started')
    case 'block':
      return compute(order.ms)
    case 'load':
      return program?.load(order.load)
    case 'switchover':
      await program?.switchover(order)
      return say('switched')
    case 'stop':
      await program?.close()
      history.close()
      say('closed')
      // From here on nothing of this program keeps the process alive.
      return void process.stdin.destroy()
    default:
      order satisfies never
  }
}

reportUnhandled(write)
readLines(process.stdin, (order) => void obey(order as Order))
