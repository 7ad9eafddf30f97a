import { refuse } from '../errors.js'
import type { Files } from '../kustomize/files.js'
import { isObject, type JsonObject } from '../kustomize/json.js'

/** What the pods read as well: how a line is taken, its setting, its first argument, and why. */
const TABLE = 'base/scripts/own-settings.txt'

interface Refusal {
  readonly settings: readonly string[]
  readonly firstArguments: readonly string[]
  readonly reason: string
}

const refusals = (files: Files): Refusal[] =>
  (files.get(TABLE) ?? '').split('\n').flatMap((line) => {
    const [how, settings = '', firstArguments = '', ...reason] = line.split(' ')
    if (how !== 'refused') return []
    return [{ settings: settings.split(','), firstArguments: firstArguments.split(','), reason: reason.join(' ') }]
  })

/** Refuses lines of a redis.conf of one's own that pods would not start with. */
export const checkOwnSettings = (objects: readonly JsonObject[], files: Files): void => {
  const known = refusals(files)
  const texts = objects.flatMap(({ kind, data }) =>
    kind === 'ConfigMap' && isObject(data) ? [data['redis.conf']] : [],
  )
  for (const line of texts.flatMap((text) => (typeof text === 'string' ? text.split('\n') : []))) {
    const [setting = '', first = ''] = line.replace(/["']/g, '').trim().toLowerCase().split(/\s+/)
    const refusal = known.find(
      ({ settings, firstArguments }) =>
        settings.includes(setting) && (firstArguments.includes('*') || firstArguments.includes(first)),
    )
    if (refusal) throw refuse(`redis.conf cannot have the line ${JSON.stringify(line.trim())}: ${refusal.reason}.`)
  }
}
