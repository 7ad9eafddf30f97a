import type { Readable, Writable } from 'node:stream'
import { messageOf } from '../../base/errors.js'
import { readLines, writeLine } from '../../base/json-lines.js'
import { outcomeOf } from '../../workloads/writers/history.js'
import type { ClientAdapter } from '../adapter.js'
import {
  ACTIONS,
  type Answer,
  CHANNEL,
  type Heard,
  type Hello,
  LIST,
  PROTOCOL,
  QUEUE,
  type Request,
  type Told,
} from './protocol.js'

/** Where a program reads its requests, and where it answers. */
export interface Streams {
  readonly input: Readable
  readonly output: Writable
}

/**
 * Drives a client of this harness by the protocol, so that it is measured like any other: in a process of its own.
 * Resolves once the input has ended and the client is closed.
 */
export const serve = async (
  { name, open }: ClientAdapter,
  version: string | undefined,
  env: Readonly<Record<string, string>>,
  { input, output }: Streams,
): Promise<void> => {
  const say = (message: Hello | Answer | Heard | Told): void => writeLine(output, message)
  const client = open({ env, key: LIST })
  const perform = async (request: Request): Promise<Omit<Answer, 'n' | 'outcome'>> => {
    switch (request.do) {
      case 'write': {
        const server = await client.write(request.id)
        return server === undefined ? {} : { server }
      }
      case 'durable':
        await client.durable?.(request.id)
        return {}
      case 'read':
        return { value: (await client.read?.()) ?? Number.NaN }
      case 'subscribe':
        await client.subscribe?.(CHANNEL, (message) => say({ heard: message }))
        return {}
      case 'take':
        return { value: (await client.take?.(QUEUE)) ?? Number.NaN }
      default:
        return request satisfies never
    }
  }
  const answer = async (request: Request): Promise<void> => {
    const { n } = request
    await perform(request).then(
      (more) => say({ n, outcome: 'ok', ...more }),
      (error) => say({ n, outcome: outcomeOf(error), error: messageOf(error) }),
    )
  }
  const can = ACTIONS.filter((action) => client[action] !== undefined)
  say({ hello: name, protocol: PROTOCOL, can, ...(version === undefined ? {} : { version }) })
  client.watchState?.((state) => say({ state }))
  readLines(input, (request) => void answer(request as Request))
  await new Promise((resolve) => input.once('end', resolve))
  await client.close()
}
