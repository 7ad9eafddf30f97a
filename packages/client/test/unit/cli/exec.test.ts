import { expect, it } from 'vitest'
import { filledIn, withLogin } from '../../../cli/exec.js'

it('exec puts the address of the master wherever it is asked for', () => {
  const master = { host: '::1', port: 6379 }
  expect(filledIn(['redis-cli', '-h', '{host}', '-p', '{port}', 'ECHO', 'at {address} {name}'], master)).toEqual([
    'redis-cli',
    '-h',
    '::1',
    '-p',
    '6379',
    'ECHO',
    'at [::1]:6379 {name}',
  ])
})

it('exec gives redis-cli the user and TLS options that its arguments lack, and other programs none', () => {
  const line = (text: string) =>
    withLogin(text.split(' '), { username: 'app', tls: { ca: 'PEM' } }, (part) => `/${part}`).join(' ')
  expect(line('/bin/valkey-cli PING')).toBe('/bin/valkey-cli --user app --tls --cacert /ca PING')
  expect(line('redis-cli -a other --cacert mine PING')).toBe('redis-cli --tls -a other --cacert mine PING')
  expect(line('echo hello')).toBe('echo hello')
})
