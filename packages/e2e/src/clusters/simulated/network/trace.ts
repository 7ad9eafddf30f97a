import type { Packet, Tracer } from './connection.js'

const MAX_WORD = 70
const MAX_LINE = 2000

/** The lengths in RESP, and the sections of INFO. Most of the latter describe the machine, and would differ between two runs. */
const NOISE = /^[$=*]\d+\r\n|^(?:txt:)?# (?!Replication)[\w ]+\r\n(?:[^\r\n]+\r\n)*/gm

/** A snapshot records the server's use of memory. */
const SNAPSHOT = /^(?:REDIS|VALKEY)\d{3}/

const describe = (packet: Packet): string => {
  if (typeof packet === 'string') return `(${packet})`
  const text = packet.toString('latin1')
  if (SNAPSHOT.test(text)) return '(snapshot)'
  const words = text.replace(NOISE, '').split('\r\n')
  const line = words.map((word) => word.slice(0, MAX_WORD)).join(' ')
  return line
    .slice(0, MAX_LINE)
    .trim()
    .replace(/[^ -~]/g, '.')
}

/** Collects the packets of a run as text. */
export class Trace {
  readonly entries: (readonly [at: number, text: string])[] = []

  readonly add: Tracer = (at, { host, peer, route }, packet) => {
    this.entries.push([at, `  #${route.id} ${host} > ${peer.host}  ${packet ? describe(packet) : '(arrives)'}`])
  }

  toString(): string {
    const inOrder = this.entries.toSorted(([one], [other]) => one - other)
    return inOrder.map(([at, text]) => `${(at / 1000).toFixed(6).padStart(11)}${text}\n`).join('')
  }
}
