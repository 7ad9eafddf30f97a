import { describe, expect, it } from 'vitest'
import { readFlags } from '../../../cli/flags.js'
import { run } from '../../../cli/run.js'
import type { Environment } from '../../../src/options/types.js'

interface Result {
  readonly exitCode: number
  readonly stdout: string
  readonly stderr: string
}

const runIn = async (env: Environment, ...args: string[]): Promise<Result> => {
  const printed = { stdout: '', stderr: '' }
  const exitCode = await run(args, {
    env,
    readFile: (path) => {
      throw new Error(`no such file: ${path}`)
    },
    stdout: (text) => {
      printed.stdout += text
    },
    stderr: (text) => {
      printed.stderr += text
    },
    ending: () => AbortSignal.abort(),
    columns: undefined,
    screen: undefined,
  })
  return { exitCode, ...printed }
}

describe('switchmaster', () => {
  it('shows the SWITCHMASTER_* variables, even where the sentinels are in the application', async () => {
    const variables = { SWITCHMASTER_TIMING_ASK_BUDGET_MS: '900', SWITCHMASTER_DURABLE: 'true' }
    for (const env of [variables, { ...variables, REDIS_SENTINELS: 's1' }]) {
      const rows = (await runIn(env, 'env')).stdout.match(/^(durable|timing\.askBudgetMs) .*/gm)
      expect(rows?.map((row) => row.split(/ +/))).toEqual([
        ['durable', 'true', 'SWITCHMASTER_DURABLE'],
        ['timing.askBudgetMs', '900', 'SWITCHMASTER_TIMING_ASK_BUDGET_MS'],
      ])
    }
  })

  it.each([
    [{ REDIS_SENTINEL_SERVICE_HOST: 's1', REDIS_URL: 'sentinel://s2' }, [], 'REDIS_URL is ignored'],
    [{ REDIS_URL: 'sentinel://s1/3', SWITCHMASTER_DB: '2' }, [], 'SWITCHMASTER_DB overrides db in REDIS_URL'],
    [{}, ['--url', 'sentinel://s1/a', '--name', 'b'], '--name overrides name in --url'],
  ])('shows a setting that loses: %j %j', async (env, flags, warning) => {
    const { stdout, stderr } = await runIn(env, 'env', '--json', ...flags)
    expect(JSON.parse(stdout).warnings).toEqual([expect.stringContaining(warning)])
    expect(stderr).toContain(`warning: ${warning}`)
  })

  it('warns of an ignored setting in every command that connects, but not of what --name replaces', async () => {
    const env = { REDIS_SENTINELS: '127.0.0.1:1', REDIS_URL: 'sentinel://s2', REDIS_SENTINEL_MASTER_NAME: 'a' }
    const { stderr } = await runIn(env, 'switchover', '--name', 'b')
    expect(stderr.match(/warning: .*/g)).toEqual([expect.stringContaining('REDIS_URL is ignored')])
  })

  it('says in which unit it reads a --timeout that looks like seconds', async () => {
    const said = async (time: string) => (await runIn({ REDIS_SENTINELS: 's1' }, 'env', '--timeout', time)).stderr
    expect(await said('5')).toContain('5 milliseconds')
    expect([await said('5s'), await said('5000')]).toEqual(['', ''])
  })

  it('prints its help and its version', async () => {
    for (const args of [['--help'], ['-h'], ['help']]) {
      const { exitCode, stdout } = await runIn({}, ...args)
      expect(exitCode).toBe(0)
      expect(stdout).toContain('Usage: switchmaster COMMAND')
    }
    expect((await runIn({}, 'env', '--help')).stdout).toContain('Usage: switchmaster env')
    expect(await runIn({}, '--version')).toMatchObject({
      exitCode: 0,
      stdout: expect.stringMatching(/^\d+\.\d+\.\d+\n$/),
    })
  })

  it.each([
    [[], 'Expected a command.'],
    [['matser'], "Unknown command 'matser': did you mean 'master'?"],
    [['restart'], "Unknown command 'restart'."],
    [['env', 'more'], "Expected no arguments after 'env', got 1."],
    [['env', '--nonsense'], "Unknown option '--nonsense'. See"],
    [['env', '--jsn'], "Unknown option '--jsn': did you mean '--json'? See"],
    [['env', '--json=1'], 'Expected no value for --json. See'],
    [['env', '--timeout'], 'Expected a value after --timeout. See'],
    [['switchover', '--name', '--dry-run'], 'Expected a value after --name. See'],
    [['env', '--name', '--url=redis://:hunter2@h'], 'Expected a value after --name. See'],
    [['help', 'matser'], "Unknown command 'matser': did you mean 'master'?"],
    [['env', '--password=hunter2'], "Unknown option '--password'. See"],
    [['-phunter2', 'env'], "Unknown option '-p'"],
    [['redis://:hunter2@h'], 'Unknown command'],
    [['env', '--timeout', '1m30s'], 'Expected --timeout'],
    [['env', '--timeout', '30.000'], 'Expected --timeout'],
    [['env', '--timeout', ''], 'Expected --timeout'],
    [['env', '--check'], "'env' has no option --check."],
    [
      ['env', '--timeout', 'soon'],
      "Expected --timeout to be a duration such as 500ms, 5s or 2m (milliseconds without a unit), at most 1h, got 'soon'.",
    ],
    [['env', '--timeout', '2h'], 'Expected --timeout'],
    [['env', '--timeout', '1.5'], 'Expected --timeout'],
    [['switchover', '--timeout', '500ms'], 'Expected --timeout to be at least 1000'],
    [['switchover', '--to', 'redis-1'], "Expected --to to be a replica's address"],
    [['env', 'redis://:hunter2@h'], "Expected no arguments after 'env', got 1."],
    [['env', '--url', 'redis://h?colour=red'], "Unknown parameter 'colour' in the URL in --url"],
    [['env', '--timeout', '0'], 'Expected --timeout'],
    [['env', '--sentinels', 's1:x'], "Expected the port of 's1' in --sentinels to be a whole number"],
    [['env', '--sentinels', ''], 'Expected at least one sentinel'],
    [['env', '--url', 'http://x'], "Unknown URL scheme 'http://' in --url"],
    [['env', '--service', 'No Service'], 'Expected service (from --service) to be the name of a Kubernetes Service'],
    [['env', '--name', ''], "Expected name (from --name) to be the name of a master, such as 'mymaster', got ''."],
    [['env', '--sentinels', 's1', '--service', 'x'], 'Expected only one of --sentinels and --service.'],
  ])('says what is wrong with %j, and exits with 2', async (args, reason) => {
    const { exitCode, stdout, stderr } = await runIn({}, ...args)
    expect({ exitCode, stdout }).toEqual({ exitCode: 2, stdout: '' })
    expect(stderr).toContain(reason)
    expect(stderr).not.toContain('hunter2')
    expect(stderr).toMatch(/^switchmaster: [^\n]*See switchmaster --help\.\n$/)
  })

  it('exits with 1, a sentence and a code, where there is no answer', async () => {
    const { exitCode, stdout, stderr } = await runIn({}, 'env')
    expect({ exitCode, stdout }).toEqual({ exitCode: 1, stdout: '' })
    expect(stderr).toMatch(/^switchmaster: [^\n]* pass --sentinels [^\n]*\(SENTINELS_NOT_CONFIGURED\)\n$/)
  })

  it.each([
    ['1500', 1500],
    ['1500ms', 1500],
    ['1.5s', 1500],
    ['"2 S"', 2000],
    ['2min', 120_000],
    ['1h', 3_600_000],
  ])('reads --timeout %s as %d ms', (text, timeoutMs) => {
    expect(readFlags(['--timeout', text, 'master'])).toMatchObject({ flags: { timeoutMs } })
  })

  it('names the flag, not the variable or option behind it', async () => {
    expect((await runIn({}, 'env', '--url', 'redis+sentinel://s1?role=x')).stderr).toContain('role (from --url)')
    expect((await runIn({}, 'env', '--service', 'cache')).stderr).toContain('--service cache works only in a pod')
  })

  it('is not misled by a bad variable into blaming its arguments', async () => {
    const { exitCode, stderr } = await runIn({ REDIS_SENTINELS: 's1:x' }, 'env', '--name', 'main')
    expect(exitCode).toBe(1)
    expect(stderr).toContain('REDIS_SENTINELS')
    expect(stderr).toContain('(CONFIG_INVALID)')
  })
})

describe('switchmaster env', () => {
  it('prints what a client would use and where that comes from', async () => {
    const env = { REDIS_SENTINELS: 's1,s2:7000', REDIS_PASSWORD: 'hunter2', REDIS_SENTINEL_MASTER_NAME: 'main' }
    const { stdout } = await runIn(env, 'env')
    const lines = stdout.split('\n').map((line) => line.split(/ {2,}/))
    expect(lines[0]).toEqual(['SETTING', 'VALUE', 'FROM'])
    expect(lines).toContainEqual(['sentinels', 's1:26379,s2:7000', 'REDIS_SENTINELS'])
    expect(lines).toContainEqual(['name', 'main', 'REDIS_SENTINEL_MASTER_NAME'])
    expect(lines).toContainEqual(['password', '******', 'REDIS_PASSWORD'])
    expect(lines).toContainEqual(['timing.askBudgetMs', '400', 'default'])
    expect(stdout).not.toContain('hunter2')
  })

  it('takes an address on the command line for the variable it stands in for, secrets included', async () => {
    const env = { REDIS_SENTINELS: 's1', REDIS_SENTINEL_SERVICE_HOST: '10.0.0.1', REDIS_PASSWORD: 'hunter2' }
    const rows = async (...args: string[]): Promise<unknown> => {
      const { settings } = JSON.parse((await runIn(env, 'env', '--json', ...args)).stdout)
      return settings
    }
    const own = await rows('--sentinels', 'a:1', '--name', 'main')
    expect(own).toContainEqual({ setting: 'sentinels', value: 'a:1', source: '--sentinels' })
    expect(own).toContainEqual({ setting: 'name', value: 'main', source: '--name' })
    expect(own).toContainEqual({ setting: 'password', value: '******', source: 'REDIS_PASSWORD' })
    const url = await rows('--url', 'redis+sentinel://:other@b:2/main')
    expect(url).toContainEqual({ setting: 'sentinels', value: 'b:2', source: '--url' })
    expect(url).toContainEqual({ setting: 'password', value: '******', source: '--url' })
    const service = await rows('--service', 'redis-sentinel')
    expect(service).toContainEqual({
      setting: 'sentinels',
      value: '10.0.0.1:26379',
      source: 'REDIS_SENTINEL_SERVICE_HOST',
    })
  })

  it('shows whatever else a URL sets, on either kind of address', async () => {
    for (const url of ['redis+sentinel://s1/main', 'redis://h']) {
      const { stdout } = await runIn({ REDIS_URL: `${url}?connectTimeout=500&connectionName=web` }, 'env')
      const lines = stdout.split('\n').map((line) => line.split(/ {2,}/))
      expect(lines).toContainEqual(['connectTimeout', expect.stringContaining('500'), 'REDIS_URL'])
      expect(lines).toContainEqual(['connectionName', "'web'", 'REDIS_URL'])
    }
  })

  it('shows how addresses are translated, and the zone', async () => {
    const env = {
      REDIS_SENTINELS: 's1',
      REDIS_NAT_MAP: '10.0.0.1:6379=127.0.0.1:7000,r-1:6379=h:1',
      REDIS_ZONE: 'eu-1',
    }
    const lines = (await runIn(env, 'env')).stdout.split('\n').map((line) => line.split(/ {2,}/))
    expect(lines).toContainEqual(['natMap', '10.0.0.1:6379=127.0.0.1:7000,r-1:6379=h:1', 'REDIS_NAT_MAP'])
    expect(lines).toContainEqual(['reads.zone', 'eu-1', 'REDIS_ZONE'])
  })

  it('prints the warnings that a client would emit', async () => {
    const { exitCode, stderr } = await runIn({ REDIS_SENTINELS: 's1', REDIS_PASSWORD: '"hunter2"' }, 'env')
    expect(exitCode).toBe(0)
    expect(stderr).toBe(
      'switchmaster: warning: The password in REDIS_PASSWORD is in quotes, which are sent as part of it.\n',
    )
  })

  it('shows a plain address as well', async () => {
    const { stdout } = await runIn({ REDIS_URL: 'redis://app:hunter2@h/3' }, 'env', '--json')
    expect(JSON.parse(stdout)).toEqual({
      kind: 'plain',
      settings: [
        { setting: 'address', value: 'h:6379', source: 'REDIS_URL' },
        { setting: 'db', value: '3', source: 'REDIS_URL' },
        { setting: 'username', value: 'app', source: 'REDIS_URL' },
        { setting: 'password', value: '******', source: 'REDIS_URL' },
        { setting: 'tls', value: 'off', source: 'default' },
      ],
    })
  })
})
