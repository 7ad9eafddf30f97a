import { expect, test } from 'vitest'
import { clientCommand } from '../../../../../src/clients/program/command.js'
import { commandInPod } from '../../../../../src/suites/scenarios/kind/client-command.js'

test('a client of the harness runs in its own image, whatever image others are in', () => {
  const inPod = { command: ['node', 'dist/clients/program/main.js', 'ioredis'] }
  expect(commandInPod(clientCommand('ioredis'), undefined)).toEqual(inPod)
  expect(commandInPod(clientCommand('ioredis'), 'mine:1')).toEqual(inPod)
})

test('any other runs in the image that it is in, and needs one', () => {
  const mine = clientCommand('./my-client --fast')
  expect(commandInPod(mine, 'mine:1')).toEqual({ image: 'mine:1', command: ['/bin/sh', '-c', './my-client --fast'] })
  expect(() => commandInPod(mine, undefined)).toThrow(/my-client --fast needs an image .*--client-image/)
})
