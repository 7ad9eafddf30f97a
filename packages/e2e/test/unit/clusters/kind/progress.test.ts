import { expect, onTestFinished, test, vi } from 'vitest'
import { printed } from '../../../../src/clusters/kind/progress.js'

test('a progress line cannot drive the terminal', () => {
  const log = vi.spyOn(console, 'log').mockImplementation(() => {})
  onTestFinished(() => log.mockRestore())
  printed('loading a\x1b[2J\rb')
  expect(log.mock.calls).toEqual([['kind: loading a\\u000db']])
})
