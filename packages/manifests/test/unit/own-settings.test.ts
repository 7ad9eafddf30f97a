import { expect, it } from 'vitest'
import { readManifests } from '../../src/render/manifests-folder.js'
import { checkOwnSettings } from '../../src/render/own-settings.js'
import { render } from '../../src/render/render.js'
import { ALLOWED_LINES, REFUSED_LINES } from './refused-lines.js'

const files = readManifests()
const check = (text: string) => checkOwnSettings([{ kind: 'ConfigMap', data: { 'redis.conf': text } }], files)

it.each(REFUSED_LINES)('%j is refused', (line) => {
  expect(() => check(`maxmemory 1gb\n${line}\n`)).toThrow(`cannot have the line ${JSON.stringify(line.trim())}`)
})

it('render() checks redis.conf, and accepts similar lines', () => {
  expect(() => render({ redisConf: 'min-replicas-max-lag 0' })).toThrow('it disables min-replicas-to-write')
  expect(render({ redisConf: ALLOWED_LINES.join('\n') })).not.toEqual([])
})
