import { expect, test } from 'vitest'
import { commonFolder } from '../../../../src/clusters/kind/agent/image.js'

test('what is copied into the image finds its packages there, in a workspace and where it is installed', () => {
  expect(commonFolder(['/home/me/work/packages/e2e', '/home/me/work/node_modules/redis'])).toBe('/home/me/work')
  expect(commonFolder(['/app/node_modules/@switchmaster/e2e', '/app/node_modules/redis'])).toBe('/app')
})
