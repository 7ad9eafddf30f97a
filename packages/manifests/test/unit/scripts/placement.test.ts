import { describe, expect, test } from 'vitest'
import { SHELLS, shell } from './shells.js'

describe.each(SHELLS.map((command) => [command.join(' '), command] as const))('in %s, status', (_, command) => {
  /** Each letter is the node of one pod. A pod of an earlier release does not tell its node, and is a "?". */
  const lines = (kind: string, nodes: string): string[] =>
    [...nodes].flatMap((node, index) => (node === '?' ? [] : `placed ${kind}-${index} ${node} 2000\n`))

  test.for<[string, string, string[]]>([
    ['abc', 'abc', []],
    ['ab', 'abc', []],
    ['a', 'abc', []],
    ['aabbc', 'aabbc', []],
    ['??c', '???', []],
    ['abb', 'aac', ['PROBLEM: redis-1 redis-2', 'PROBLEM: sentinel-0 sentinel-1']],
    ['aa', 'abc', ['PROBLEM: redis-0 redis-1']],
    ['abc', 'aaabc', ['PROBLEM: sentinel-0 sentinel-1 sentinel-2']],
    ['aa', 'aaa', ['WARNING: redis-0 redis-1', 'WARNING: sentinel-0 sentinel-1 sentinel-2']],
  ])('with Redis on the nodes %s and sentinels on %s reports %j', ([redis, sentinels, expected]) => {
    const input = [...lines('redis', redis), ...lines('sentinel', sentinels)].join('')
    const script = `SENTINELS=${sentinels.length}; stacked_pods ${redis.length} | sort`
    expect(shell(command, ['core', 'placement'], script, { input }).match(/^.*(?= share)/gm) ?? []).toEqual(expected)
  })
})
