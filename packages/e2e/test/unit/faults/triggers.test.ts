import { expect, test } from 'vitest'
import { EventLog } from '../../../src/clusters/events.js'
import { reachesStep } from '../../../src/faults/triggers.js'

/** Each line is a sentinel's name and a channel. */
const matching = (step: string, lines: readonly string[]) => {
  const events = new EventLog()
  for (const [at, line] of lines.entries()) {
    const [sentinel, channel] = line.split(' ')
    events.record({ kind: 'sentinel', at, sentinel, channel, payload: '' })
  }
  return events.all.filter(reachesStep(events, step)).map(({ at }) => lines[at])
}

const BEGIN = ['leader +selected-slave', 'leader +failover-state-wait-promotion']
const END = ['other +switch-master', 'leader +config-update-from', 'leader +switch-master']

test.for(['+promoted-slave', '+slave-reconf-sent', '+failover-end'])(
  'a leader reaches %s once, also if it skips it',
  (step) => {
    expect(matching(step, [...BEGIN, `leader ${step}`, ...END])).toEqual([`leader ${step}`])
    expect(matching(step, [...BEGIN, ...END, ...END])).toEqual(['leader +switch-master'])
  },
)

test('an announcement stands for no earlier step', () => {
  expect(matching('+selected-slave', [...BEGIN, ...END])).toEqual(['leader +selected-slave'])
})
