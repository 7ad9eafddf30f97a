import { expect, it } from 'vitest'
import { abilitiesOf, describeServer, versionInHello } from '../../../src/server/description.js'

const address = { host: 'redis', port: 6379 }
const RECENT = ['pausesWrites', 'mayHaveFieldExpiry', 'mayEvictScripts']
const BEFORE_7_2 = ['waitCoversAllWrites', 'splitsReplies', 'childHoldsConnections']
const SINCE_7_0 = ['hasStrictScripts', 'hasShardChannels', 'sharesBacklog']

it.each([
  ['6.0.20', BEFORE_7_2],
  ['6.2.0', ['pausesWrites', ...BEFORE_7_2]],
  ['7.0.9', ['pausesWrites', ...BEFORE_7_2, ...SINCE_7_0]],
  ['7.2', [...RECENT, ...SINCE_7_0, 'tracksReadsOfScripts', 'countsBlockedCallsAtEnd']],
  ['7.2.4', [...RECENT, ...SINCE_7_0, 'tracksReadsOfScripts', 'countsBlockedCallsAtEnd']],
  ['7.10.0', [...RECENT, 'flushesInBackground', ...SINCE_7_0, 'tracksReadsOfScripts', 'countsBlockedCallsAtEnd']],
  ['10.0.0', [...RECENT, 'flushesInBackground', ...SINCE_7_0, 'tracksReadsOfScripts', 'countsBlockedCallsAtEnd']],
  [undefined, [...RECENT, 'splitsReplies', 'sharesBacklog']],
  ['', [...RECENT, 'splitsReplies', 'sharesBacklog']],
  ['unstable', [...RECENT, 'splitsReplies', 'sharesBacklog']],
])('gives the abilities of version %j', (version, expected) => {
  const abilities = Object.entries(abilitiesOf(version)).flatMap(([name, has]) => (has ? [name] : []))
  expect(new Set(abilities)).toEqual(new Set(expected))
})

it('reads the version from each form of HELLO', () => {
  expect(versionInHello(['server', 'redis', 'version', '7.2.4'])).toBe('7.2.4')
  expect(versionInHello([Buffer.from('version'), Buffer.from('7.2.4')])).toBe('7.2.4')
  expect(versionInHello({ server: 'redis', version: '7.2.4' })).toBe('7.2.4')
  expect(versionInHello(['server', 'redis'])).toBeUndefined()
  expect(versionInHello(undefined)).toBeUndefined()
})

it('describes a server from the sections of INFO', () => {
  const sections = [
    'redis_version:7.0.15\r\nredis_build_id:f00\r\nrun_id:abc\r\nuptime_in_seconds:5\r\n',
    'module:name=a\r\nmodule:name=b\r\n',
    'role:master\r\nmaster_repl_offset:7\r\n',
    'loading:0\r\n',
  ]
  expect(describeServer(address, sections)).toMatchObject({
    address,
    runId: 'abc',
    version: '7.0.15',
    software: 'redis_version:7.0.15,redis_build_id:f00,module:name=a,module:name=b',
    replication: { role: 'master', offset: 7 },
    hasLoaded: true,
    abilities: abilitiesOf('7.0.15'),
  })
  expect(describeServer(address, sections.with(3, 'loading:1\r\nasync_loading:0\r\n')).hasLoaded).toBe(false)
})

it('knows only the address if the user may not call INFO', () => {
  const denied = Array.from({ length: 4 }, () => new Error('NOPERM'))
  expect(describeServer(address, denied)).toEqual({ address, abilities: abilitiesOf(undefined) })
})
