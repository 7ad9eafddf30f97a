import { expect, it } from 'vitest'
import { relinked } from '../packages/additions.mjs'

const README = 'packages/client/README.md'
const places = new Map([
  [README, 'README.md'],
  ['docs/start.md', 'docs/start.md'],
  ['server', 'server'],
])

it.each([
  [README, '[the\ntutorial](../../docs/start.md#install)', '[the\ntutorial](docs/start.md#install)'],
  ['docs/start.md', '[files](../server/)', '[files](../server)'],
  ['docs/start.md', '[results](benchmarks/local.json)', 'results (`docs/benchmarks/local.json` in the repository)'],
])('in a package, a link of %s such as %j becomes %j', (page, text, expected) => {
  expect(relinked(text, page, places)).toBe(expected)
})

it.each([
  '[below](#install)',
  '[Redis](https://redis.io)',
  '```js\nredis[name](key)\n```',
  '`redis[name](key)`',
  '![a picture](missing.png)',
])('%j stays as it is', (text) => {
  expect(relinked(text, README, places)).toBe(text)
})
