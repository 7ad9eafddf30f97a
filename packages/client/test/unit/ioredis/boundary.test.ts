import { globSync, readFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { expect, it } from 'vitest'
import { MEMBERS, namesIn, SUPPORTED_VERSIONS } from '../../../src/ioredis/internals.js'

const SOURCE = fileURLToPath(new URL('../../../src/', import.meta.url))
const read = (file: string): string => readFileSync(SOURCE + file, 'utf8')
const codeOf = (text: string): string => text.replace(/\/\*.*?\*\/|(?<!:)\/\/[^\n]*/gs, '')

const members = Object.values(MEMBERS).flatMap(({ methods, fields }) => [...namesIn(methods), ...namesIn(fields)])

/** `Sendable` and `Item` offer these, or they are ordinary words that this package uses for things of its own. */
const OFFERED = namesIn(`sendCommand setTimeout getKeys isSettled isResolved pipelineIndex firstError scriptsSet
  stream select auth handshake protocol connector redis lua sha Command callback replyMapping numberOfKeys keyPrefix readOnly`)

const usesOfInternals = (text: string): string[] => {
  const code = codeOf(text)
  const accessed = new Set(namesIn(code.match(/(?<=[\w)\]?]\.)\w+|(?<=const \{)[^}]*/g)?.join()))
  return [
    ...members.filter((name) => accessed.has(name) && !OFFERED.includes(name)),
    ...(code.match(/ioredis\/built|\bInternals\b|\binside\(command\)|\b(?:client|redis)\.(?:stream|condition)\b/g) ??
      []),
  ]
}

it('only ioredis/ uses what is private in ioredis', () => {
  const outside = globSync('**/*.ts', { cwd: SOURCE }).filter((file) => !file.startsWith('ioredis/'))
  expect(outside.length).toBeGreaterThan(100)
  expect(outside.flatMap((file) => usesOfInternals(read(file)).map((name) => `${file}: ${name}`))).toEqual([])
})

it.each([
  'client.commandQueue.length',
  'const { offlineQueue } = client',
  "import DataHandler from 'ioredis/built/DataHandler.js'",
  '(client as Internals).status',
])('would notice %s', (line) => {
  expect(usesOfInternals(line)).not.toEqual([])
})

it('checks every member that the types of the adapter declare', () => {
  const declared = ['Condition', 'ReplyHandler', 'Internals', 'InheritedCommand', 'InheritedPipeline'].flatMap(
    (name) => {
      const text = codeOf(['internals', 'command', 'pipeline'].map((file) => read(`ioredis/${file}.ts`)).join(''))
      const [, body = ''] = new RegExp(`interface ${name} .*?\\{\\n(.*?)^\\}`, 'ms').exec(text) ?? []
      return [...body.matchAll(/^ {2}(?:readonly )?(\w+)/gm)].map(([, member]) => member)
    },
  )
  expect(declared.length).toBeGreaterThan(35)
  const documented = ['status', 'options', 'connect', 'disconnect', 'rawListeners']
  expect(declared.filter((name) => !members.includes(name as string))).toEqual(['wantsText', ...documented, 'exec'])
})

it('names the versions that the package depends on', () => {
  const { dependencies } = JSON.parse(read('../../../package.json'))
  expect(dependencies.ioredis).toBe(SUPPORTED_VERSIONS)
})
