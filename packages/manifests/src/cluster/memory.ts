import type { V1StatefulSet } from '@kubernetes/client-node'
import { refuse } from '../errors.js'
import type { ManifestObject } from '../render/objects.js'
import { sizeIn, unreadableSizes } from '../render/own-settings.js'
import type { Connection } from './connection.js'
import { configNameOf, liveConfig, liveSet } from './live-set.js'
import { bytesOf } from './quantity.js'

const MI = 2 ** 20
const SMALLEST_LIMIT = 64 * MI
/** What the server and the pod scripts need beside `maxmemory`, even when they are idle. */
const OVERHEAD = 16 * MI
/** What a server without keys already counts towards `maxmemory`. */
const EMPTY_SERVER = MI
/** No container starts with less. Such a limit usually has the wrong unit, as in `128m`. */
const SMALLEST_CONTAINER = 6 * MI

/** The same as in redis-conf.sh. */
const defaultMaxmemory = (limit: number): number => Math.floor(Math.min(limit * 0.65, (limit - 32 * MI) * 0.8))

const inMi = (bytes: number): string => `${Number((bytes / MI).toFixed(2))}Mi`

/** A patch may give a quantity as a number. */
const bytesIn = (quantity: string | number | undefined): number | undefined =>
  quantity === undefined ? undefined : Number(quantity) || bytesOf(String(quantity)) || undefined

/** What cannot work in the memory settings of a StatefulSet, each with its numbers and its remedy. */
const memoryProblems = ({ spec }: Pick<V1StatefulSet, 'spec'>, redisConf = ''): string[] => {
  const containers = spec?.template.spec?.containers ?? []
  const problems: string[] = []
  for (const { name, resources } of containers)
    if (
      ['sentinel', 'exporter'].includes(name) &&
      (bytesIn(resources?.limits?.memory) ?? Infinity) < SMALLEST_CONTAINER
    )
      problems.push(
        `The ${name} container cannot start with a memory limit of ${resources?.limits?.memory}: write a larger one with its unit, like 64Mi.`,
      )
  const container = containers.find(({ name }) => name === 'redis')
  if (container === undefined) return problems
  const limit = bytesIn(container.resources?.limits?.memory)
  const request = bytesIn(container.resources?.requests?.memory)
  const ownMaxmemory = sizeIn(redisConf, 'maxmemory')
  const backlog = sizeIn(redisConf, 'repl-backlog-size')
  for (const line of unreadableSizes(redisConf))
    problems.push(
      `The line ${JSON.stringify(line)} of redis.conf would stop Redis from starting: write a whole number of bytes, or one with k, kb, m, mb, g or gb, like 256mb.`,
    )
  if (limit !== undefined) {
    if (limit < SMALLEST_LIMIT)
      problems.push(
        `The memory limit of Redis is ${inMi(limit)}, too little for the server and its scripts: raise it to at least ${inMi(SMALLEST_LIMIT)}.`,
      )
    if (request !== undefined && request > limit)
      problems.push(
        `The memory request of Redis, ${inMi(request)}, is above its limit of ${inMi(limit)}: lower the request or raise the limit.`,
      )
    if (ownMaxmemory !== undefined && ownMaxmemory > limit - OVERHEAD)
      problems.push(
        `redis.conf sets maxmemory to ${inMi(ownMaxmemory)}, but the memory limit of ${inMi(limit)} allows at most ${inMi(limit - OVERHEAD)}, so the pods would be killed as they fill up: lower maxmemory, remove the line, or raise the limit.`,
      )
    if (ownMaxmemory === 0 && backlog !== undefined && backlog > limit - OVERHEAD)
      problems.push(
        `redis.conf sets repl-backlog-size to ${inMi(backlog)}, which does not fit into the memory limit of ${inMi(limit)}: remove the line or raise the limit.`,
      )
  }
  // A maxmemory of 0 is unlimited.
  const maxmemory = ownMaxmemory ?? (limit === undefined ? 0 : defaultMaxmemory(limit))
  if (ownMaxmemory && ownMaxmemory <= EMPTY_SERVER)
    problems.push(
      `redis.conf sets maxmemory to ${ownMaxmemory} bytes, which an empty server already uses: write a larger size with its unit, like 256mb.`,
    )
  else if (backlog !== undefined && maxmemory > 0 && backlog + EMPTY_SERVER >= maxmemory)
    problems.push(
      `redis.conf sets repl-backlog-size to ${inMi(backlog)}, which would fill the maxmemory of ${inMi(maxmemory)} and leave no room for data: lower repl-backlog-size or remove the line.`,
    )
  return problems
}

/**
 * Refuses memory settings that cannot work. Those that the cluster already runs with are returned as warnings instead, so
 * that it can still be upgraded.
 */
export const checkMemory = async (
  connection: Connection,
  namespace: string,
  objects: readonly ManifestObject[],
  signal: AbortSignal,
): Promise<string[]> => {
  const configs = objects.filter((object) => object.kind === 'ConfigMap')
  const warnings: string[] = []
  for (const object of objects) {
    if (object.kind !== 'StatefulSet') continue
    const config = configs.find(({ metadata }) => metadata.name === configNameOf(object))
    const problems = memoryProblems(object, config?.data?.['redis.conf'])
    if (problems.length === 0) continue
    const live = await liveSet(connection, namespace, object.metadata.name, signal)
    const liveConf = live && (await liveConfig(connection, namespace, live, signal))?.data?.['redis.conf']
    const known = live ? memoryProblems(live, liveConf) : []
    const added = problems.filter((problem) => !known.includes(problem))
    if (added.length > 0) throw refuse(added.join('\n'))
    warnings.push(...problems)
  }
  return warnings
}
