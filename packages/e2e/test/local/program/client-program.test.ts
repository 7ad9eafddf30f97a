import { afterEach, expect, test } from 'vitest'
import { ClientProgram } from '../../../src/clients/program/client-program.js'

const HELLO = `console.log('{"hello":"bad","protocol":1}')`
/** Runs `code` with each request, as `r`, and `say` to answer. */
const answering = (code: string): string =>
  `${HELLO};const say=(m)=>console.log(JSON.stringify(m));` +
  `require('readline').createInterface({input:process.stdin}).on('line',(l)=>{const r=JSON.parse(l);${code}})`

let program: ClientProgram | undefined
const run = (code: string, helloTimeoutMs = 20_000): ClientProgram => {
  program = new ClientProgram({ command: [process.execPath, '-e', code], env: {}, helloTimeoutMs })
  return program
}
afterEach(() => program?.close())

test('a program is asked, and its word counts', async () => {
  const good = run(
    answering(`
      if (r.do === 'read') say({ n: r.n, outcome: 'ok', value: 7 })
      else if (r.id === 'gone') say({ n: r.n, outcome: 'fail', error: 'never sent' })
      else if (r.id === 'lost') say({ n: r.n, outcome: 'unknown', error: 'reset' })
      else say({ n: r.n, outcome: 'ok', server: '127.0.0.1:6379' })
    `),
  )
  expect(await good.hello()).toMatchObject({ hello: 'bad' })
  expect(await good.write('a')).toBe('127.0.0.1:6379')
  expect(await good.read()).toBe(7)
  await expect(good.write('gone')).rejects.toMatchObject({ message: 'never sent', outcome: 'not-executed' })
  await expect(good.write('lost')).rejects.toMatchObject({ message: 'reset', outcome: 'unknown' })
})

test.each<[string, string, RegExp]>([
  [
    'dies at once',
    'console.error("no module redis"); process.exit(3)',
    /before sending its hello \(exit code 3\).*\n.*\nno module redis/s,
  ],
  ['is not a program at all', 'syntax error', /before sending its hello \(exit code 1\)/],
  [
    'says something else first',
    'console.log("Connecting..."); setInterval(() => {}, 1e3)',
    /wrote "Connecting\.\.\." .*not a JSON object/,
  ],
  [
    'speaks another version',
    `console.log('{"hello":"x","protocol":9}'); setInterval(() => {}, 1e3)`,
    /"protocol" must be 1/,
  ],
])('one that %s is told as such', async (_, code, sentence) => {
  await expect(run(code).hello()).rejects.toMatchObject({
    code: 'CLIENT_FAILED',
    message: expect.stringMatching(sentence),
  })
})

test('one that never says hello is not waited for', async () => {
  await expect(run('setInterval(() => {}, 1000)', 200).hello()).rejects.toThrow(/did not send its hello within 0\.2 s/)
})

test.each<[string, string, RegExp]>([
  ['dies', 'process.kill(process.pid, "SIGKILL")', /exited during the run \(SIGKILL\)/],
  ['answers rubbish', 'console.log("<html>")', /wrote "<html>" to standard output: it is not a JSON object/],
  ['answers without an outcome', 'say({ n: r.n, ok: true })', /"outcome" must be one of ok, fail, unknown/],
  [
    'acknowledges what it was never asked for',
    `say({ n: 17, outcome: 'ok' })`,
    /replied to request 17, which was never sent/,
  ],
  [
    'acknowledges twice',
    `for (const _ of 'ab') say({ n: r.n, outcome: 'ok' })`,
    /replied to request 1, for the second time/,
  ],
])('one that %s in the middle ends the run with a sentence', async (_, code, sentence) => {
  const bad = run(answering(code))
  await bad.hello()
  bad.write('a').catch(() => {})
  await expect(bad.failed).rejects.toThrow(sentence)
  await expect(bad.write('b')).rejects.toThrow('the client program has exited')
})

test.each<['read' | 'take', string]>([
  ['read', '{}'],
  ['take', '{ value: "17" }'],
])('one that answers a %s with %s ends the run with a sentence', async (action, answer) => {
  const bad = run(answering(`say({ n: r.n, outcome: 'ok', ...${answer} })`))
  await bad.hello()
  await expect(bad[action]()).rejects.toThrow(`replied to request 1, a ${action}, without an integer "value"`)
})

test('one that ignores the end of its input is ended', async () => {
  const deaf = run(`${HELLO}; setInterval(() => {}, 1000)`)
  await deaf.hello()
  await deaf.close()
})
