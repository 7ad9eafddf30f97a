import { describe, expect, test } from 'vitest'
import { SHELLS, shell } from './shells.js'

const STATES = {
  redis: {
    R: 'serves slave 9 9 up -',
    '?': 'silent',
    '-': 'absent',
    P: 'silent proxy',
    X: 'refuses WRONGPASS',
    B: 'silent',
  },
  sentinel: { R: 'names 10.0.0.10:6379 1', '?': 'silent', '-': 'absent', X: 'refuses WRONGPASS' },
} as Record<string, Record<string, string>>

/**
 * Facts from one letter per pod, the redis pods before the slash: R runs and accepts, ? is silent, - is absent, P has only
 * its proxy, X refuses, B shows its board, and a dot is the pod itself.
 */
const facts = (picture: string): string => {
  const [redis = '', sentinels = ''] = picture.split('/')
  const lines = [...redis].flatMap((letter, n) => [
    ...(letter === '.' ? [] : [`redis redis-${n} 10.0.0.1${n}:6379 ${STATES.redis?.[letter]}`]),
    `board redis-${n} 10.0.0.1${n}:6379 ${letter === 'B' ? 'data 1 slave 0 -' : 'silent'}`,
  ])
  for (const [n, letter] of [...sentinels].entries())
    if (letter !== '.') lines.push(`sentinel sentinel-${n} ${STATES.sentinel?.[letter]}`)
  return `${lines.join('\n')}\n`
}

describe.each(SHELLS.map((command) => [command.join(' '), command] as const))('in %s', (_, command) => {
  const run = (picture: string, script: string, earlier = ''): string => {
    const self = picture.indexOf('.') < picture.indexOf('/') ? 'redis-0' : 'sentinel-2'
    const env = { SELF: self, REPLICAS: '3', SENTINELS: '3', EARLIER_FACTS: facts(earlier) }
    return shell(command, ['credentials'], script, { input: facts(picture), env }).trim()
  }

  test.each([
    ['all peers are slow', '???/??.', 'never'],
    ['only a pod that restarted with the same credentials replies', '??B/??.', 'never'],
    ['the redis pods accept, and both sentinels are slow', 'RRR/??.', 'never'],
    ['a sentinel accepts, and the redis pods are slow', '???/R?.', 'never'],
    ['a node is lost', 'RR?/R?.', 'at once'],
    ['nothing runs', '---/--.', 'at once'],
    ['nothing runs behind a mesh', 'PPP/--.', 'at once'],
    ['it is a cold start', 'BBB/??.', 'at once'],
    ['it is a cold start without one node', 'BB?/-?.', 'after waiting'],
    ['only a spare Service is silent', '---??/--.', 'at once'],
    ['both peers of a redis pod are slow', '.??/', 'never'],
    ['a peer of a redis pod accepts', '.R?/', 'at once'],
    ['a redis pod starts cold without one node', '.-?/', 'after waiting'],
  ])('new credentials, if %s (%s), are proven %s', (_, picture, expected) => {
    const isProven = (overdue: number) => run(picture, `missing_evidence ${overdue}`) === ''
    expect(isProven(0) ? 'at once' : isProven(1) ? 'after waiting' : 'never').toBe(expected)
  })

  test.each([
    ['a sentinel that falls silent', 'RRR/X-.', 'RRR/?-.', 'refused by sentinel-0 (WRONGPASS)'],
    ['a master that falls silent', 'X--/--.', '?--/--.', 'refused by redis-0 (WRONGPASS)'],
    ['a pod that has stopped', 'X--/--.', '---/--.', ''],
    ['a pod that now shows its board', 'X--/--.', 'B--/--.', ''],
    ['a lost sentinel, once another one accepts', 'RRR/X-.', 'RRR/?R.', ''],
    ['a pod that was scaled away', '---X/--.', '---?/--.', ''],
  ])('the earlier refusal of %s', (_, earlier, now, expected) => {
    expect(run(now, 'carry_refusals "$EARLIER_FACTS" | refusal_of 10.0.0.10:6379', earlier)).toBe(expected)
  })

  test.each([
    ['RR-??/RR.', 'all'],
    ['RR?/R?.', 'most'],
    ['R??/RR.', 'few'],
    ['RRR/??.', 'few'],
    ['RRX/RR.', 'few'],
  ])('changed credentials at %s are accepted by %s', (picture, expected) => {
    expect(run(picture, 'acceptance')).toBe(expected)
  })

  test.each([
    ['RR?/..', 'accept'],
    ['XX-/..', 'refuse'],
    ['RXR/..', ''],
    ['???/..', ''],
  ])('the redis pods %s: "%s"', (picture, expected) => {
    expect(run(picture, 'verdict_of_redis')).toBe(expected)
  })
})
