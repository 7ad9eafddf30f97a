import { expect, it } from 'vitest'
import { parseReplication } from '../../../src/server/replication.js'
import { Sightings } from '../../../src/server/sightings.js'

const address = { host: 'redis', port: 6379 }

it.each([
  ['met:old met:new', true],
  ['named:old met:new', true],
  ['met:new named:old', true],
  ['named:new met:new', false],
  ['met:new named:new', false],
  ['named:old', false],
])('after %s, a master counts as restarted: %s', (events, expected) => {
  const sightings = new Sightings({ now: () => 7, after: () => () => {} })
  for (const [event, runId = ''] of events.split(' ').map((each) => each.split(':'))) {
    if (event === 'named') sightings.named(address, runId)
    else sightings.add({ address, runId, replication: parseReplication('role:master') })
  }
  expect(sightings.restartedMaster).toEqual(expected ? { address, at: 7 } : undefined)
})
