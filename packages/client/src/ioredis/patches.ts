import { tracingChannel } from 'node:diagnostics_channel'
import { Redis as IORedis } from 'ioredis'
import IORedisCommand from 'ioredis/built/Command.js'
import IORedisPipeline from 'ioredis/built/Pipeline.js'
import Script from 'ioredis/built/Script.js'

type Kind = 'sendCommand' | 'commandMethod' | 'pipeline' | 'multi' | 'pipelineExec' | 'pipelineMulti'

/**
 * A part of the source of each function of ioredis that this package bypasses. A wrapper lacks it. Comparing identities is
 * not enough, because the application may have patched ioredis before it loads this package.
 */
const HALLMARKS: Readonly<Record<Kind, RegExp>> = {
  // A tracer that rewrites the source of this method changes its beginning.
  sendCommand: /^sendCommand\(\w+, ?\w+\) ?\{\s*\w+\.setReplyContext\(/,
  commandMethod: /\.executeWithAutoPipelining\b/,
  pipeline: /\.addBatch\(/,
  multi: /\.traceBatch\b/,
  pipelineExec: /\.interceptHimportPipeline\b/,
  pipelineMulti: /\._transactions ?\+= ?1/,
}

const sourceOf = (value: unknown): string =>
  typeof value === 'function' ? Function.prototype.toString.call(value) : ''

export const isOriginal = (method: unknown, kind: Kind): boolean => HALLMARKS[kind].test(sourceOf(method))

type Members = Readonly<Record<string, unknown>>

const client = IORedis.prototype as unknown as Members
const command = IORedisCommand.prototype as unknown as Members
const pipeline = IORedisPipeline.prototype as unknown as Members
const script = Script.prototype as unknown as Members

/** Returns `false` for a method that is already patched, so that it always counts as patched. */
const original = (method: unknown, kind: Kind): unknown => isOriginal(method, kind) && method

/** The same for the methods that a class declares. */
const declaredBy = (prototype: Members): Members => {
  const source = sourceOf(prototype.constructor)
  const methods = Object.entries(Object.getOwnPropertyDescriptors(prototype)).map(([name, { value }]) => [name, value])
  return Object.fromEntries(methods.filter(([, method]) => source.includes(sourceOf(method))))
}

const sendCommand = original(client.sendCommand, 'sendCommand')
const { initPromise, stringifyArguments, toWritable, transformReply, setTimeout: startTimer } = declaredBy(command)
const { sendCommand: queue, fillResult } = declaredBy(pipeline)
const { execute } = declaredBy(script)
const [exec, multi] = [original(pipeline.exec, 'pipelineExec'), original(pipeline.multi, 'pipelineMulti')]

/** Whether a patch expects ioredis to build the commands and pipelines, because ours would not call it. */
export const areClassesPatched = (): boolean =>
  command.initPromise !== initPromise ||
  command.stringifyArguments !== stringifyArguments ||
  command.toWritable !== toWritable ||
  command.transformReply !== transformReply ||
  command.setTimeout !== startTimer ||
  script.execute !== execute

export const isPipelinePatched = (): boolean =>
  pipeline.sendCommand !== queue ||
  pipeline.fillResult !== fillResult ||
  pipeline.exec !== exec ||
  pipeline.multi !== multi ||
  areClassesPatched()

const commandChannel = tracingChannel('ioredis:command') as { readonly hasSubscribers?: boolean }

/** Whether a tracer expects commands to pass ioredis' `sendCommand()`. It can start to at any time. */
export const isTraced = (): boolean => client.sendCommand !== sendCommand || commandChannel.hasSubscribers !== false
