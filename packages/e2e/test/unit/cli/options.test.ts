import { expect, it } from 'vitest'
import { readOptions as readComparison } from '../../../src/cli/compare.js'
import { readOptions as readRun } from '../../../src/cli/run.js'
import { CORE } from '../../../src/suites/scenarios/catalogue/sets.js'

const namesOf = (list: readonly { readonly name: string }[] = []): readonly string[] => list.map(({ name }) => name)

it('runs our own client unless another one is named', () => {
  expect(namesOf(readRun(['no-fault'])?.clients)).toEqual(['switchmaster'])
  expect(readRun(['core', '--client', 'ioredis', '--client', './mine --fast', '--times', '3'])).toMatchObject({
    clients: [{ name: 'ioredis' }, { name: './mine --fast', command: './mine --fast' }],
    times: 3,
  })
})

it('runs on Kubernetes where it is asked to, on manifests of anybody', () => {
  const args = ['node-drained', '--driver', 'kind', '--manifests', 'redis.yaml', '--load', 'redis:mine']
  expect(readRun(args)?.on).toMatchObject({ driver: 'kind', manifests: 'redis.yaml', load: ['redis:mine'] })
  expect(readRun(['core'])?.on).toMatchObject({ driver: 'local' })
})

it('compares everybody in the core scenarios, but none that is meant to fail', () => {
  const options = readComparison([])
  expect(namesOf(options?.scenarios)).toEqual(expect.arrayContaining([...CORE]))
  expect(namesOf(options?.clients)).toEqual(expect.arrayContaining(['switchmaster', 'ioredis', 'node-redis']))
  expect(namesOf(options?.clients)).not.toContain('pinned')
})

it.each([
  [[], /name of a scenario/],
  [['master-kiled'], /Unknown scenario master-kiled/],
  [['core', '--client', 'ioreds'], /Unknown client ioreds\. Use one of .*ioredis/],
  [['core', '--tims', '3'], /^Unknown option '--tims'\. Did you mean --times\?$/],
  [['core', '--report', '--times=3'], /Expected a value, not an option/],
  [['core', '--times', '0'], /--times/],
  [['core', '--driver', 'docker'], /--driver local or kind/],
  [['core', '--manifests', 'redis.yaml'], /are for --driver kind/],
  [['core', '--driver', 'kind', '--jobs', '2'], /leave out --jobs/],
  [['core', '--driver', 'kind', '--client', './mine'], /mine needs an image/],
  [['short-freeze', '--driver', 'kind'], /Unknown scenario short-freeze/],
])('%j is refused with a sentence', (args, sentence) => {
  expect(() => readRun(args)).toThrow(sentence)
})
