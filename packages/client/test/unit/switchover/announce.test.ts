import { expect, it } from 'vitest'
import { epochToAnnounce, readVoter, type Voter } from '../../../src/switchover/announce.js'
import { A, B, idle, listed, MASTER } from './reports.js'

const vote = (leader: string, epoch: number, isOwn = false) => ({ vote: { leader, epoch, isOwn } })
const voter = (more: Partial<Voter> = {}): Voter => ({ ...idle(), ...vote('*', 0), acceptsHello: true, ...more })
const leader = (more: Partial<Voter> = {}) =>
  voter({ isFailingOver: true, candidate: A, ...vote('s1', 7, true), ...more })
const ALL = [MASTER, B]

it.each([
  ['nothing is wrong', [leader(), voter()], ALL, 7],
  ['no majority replies', [leader()], ALL, 'leader'],
  ['no majority accepts the hello', [leader(), voter({ acceptsHello: false })], 'overdue', 'leader'],
  ['the vote is unknown', [leader(vote('*', 0)), voter()], ALL, 'leader'],
  [
    'the leader has a notification script',
    [leader({ record: { 'notification-script': '/a' } }), voter()],
    ALL,
    'leader',
  ],
  [
    'the leader has a reconfig script',
    [leader({ record: { 'client-reconfig-script': '/a' } }), voter()],
    ALL,
    'leader',
  ],
  ['a replica is not verified', [leader(), voter()], [MASTER], 'leader'],
  ['the old master is not verified', [leader(), voter()], [B], 'leader'],
  ['a replica is disconnected', [leader({ replicas: [listed(B, 'slave,disconnected')] }), voter()], [MASTER], 'leader'],
  ['a replica is down', [leader({ replicas: [listed(B, 's_down,slave')] }), voter()], [MASTER], 7],
  ['a hidden replica is verified', [leader({ replicas: [listed(A)], hiddenCount: 1 }), voter()], ALL, 7],
  ['a hidden replica is not', [leader({ hiddenCount: 1 }), voter()], ALL, 'leader'],
  ['another sentinel has an earlier vote', [leader(), voter(vote('s3', 6))], ALL, 7],
  ['another sentinel has a rival vote', [leader(), voter(vote('s3', 7))], ALL, 'rival'],
  ['another sentinel fails over', [voter(), leader({ candidate: B })], 'overdue', 'rival'],
  ['another sentinel names a third node', [voter(), voter({ master: B })], 'overdue', 'rival'],
  ['the leader is dead', [voter(), voter()], 'overdue', 4],
] as const)('the announcement where %s', (_, voters, verified, result) => {
  expect(epochToAnnounce({ before: idle(), promoted: A, voters, verified })).toBe(result)
})

it('a denied command is not taken for an answer', () => {
  const denied = [new Error('NOPERM'), undefined] as const
  expect(readVoter(idle({ peer: {} }), [denied, denied, denied])).toMatchObject({
    acceptsHello: false,
    vote: { isOwn: false },
  })
})
