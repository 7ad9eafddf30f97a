import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { readFlags } from '../../src/cli/flags.js'
import { withConnection } from '../../src/cli/messages.js'
import { run } from '../../src/cli/run.js'

const command = async (args: string, environment: NodeJS.ProcessEnv = {}) => {
  const printed = { stdout: '', stderr: '' }
  const exitCode = await run(args.split(' ').filter(Boolean), {
    environment,
    stdout: (text) => {
      printed.stdout += text
    },
    stderr: (text) => {
      printed.stderr += text
    },
    signal: new AbortController().signal,
  })
  return { exitCode, ...printed }
}

describe('switchmaster-manifests', () => {
  it('prints the objects', async () => {
    const { exitCode, stdout } = await command('render -n shop --replicas 5 -o metrics,kind')
    expect(exitCode).toBe(0)
    expect(stdout).toMatch(/kind: StatefulSet\nmetadata:\n {2}name: redis\n/)
    expect(stdout).toContain('namespace: shop')
  })

  it('takes a password from the environment', async () => {
    const { stdout } = await command('render', { REDIS_PASSWORD: 'from-there' })
    expect(stdout).toContain(Buffer.from('from-there').toString('base64'))
  })

  it('writes no Secret where nobody has said what the password is: another one may be there', async () => {
    const hasSecret = async (args: string) => (await command(args)).stdout.includes('kind: Secret')
    expect(await hasSecret('render')).toBe(false)
    expect(await hasSecret('render --no-password')).toBe(true)
    expect(await hasSecret('render --overlay kind')).toBe(true)
  })

  it('takes lines for redis.conf from a file', async () => {
    const folder = mkdtempSync(join(tmpdir(), 'redis-conf-'))
    try {
      writeFileSync(join(folder, 'mine.conf'), 'maxmemory 1gb\n')
      expect((await command(`render --redis-conf ${folder}/mine.conf`)).stdout).toContain('maxmemory 1gb')
      const clean = await command(`render --redis-conf ${folder}/mine.conf`)
      const savedAs = (encoding: BufferEncoding) => {
        writeFileSync(join(folder, 'windows.conf'), '\uFEFFmaxmemory 1gb\r\n', encoding)
        return command(`render --redis-conf ${folder}/windows.conf`)
      }
      expect(await savedAs('utf8')).toEqual(clean)
      expect(await savedAs('utf16le')).toMatchObject({
        exitCode: 1,
        stderr: expect.stringContaining('save it as UTF-8'),
      })
      expect(await command(`render --redis-conf ${folder}/other.conf`)).toMatchObject({
        exitCode: 1,
        stderr: expect.stringMatching(/other.conf cannot be read: .* \(OPTIONS_INVALID\)/),
      })
    } finally {
      rmSync(folder, { recursive: true, force: true })
    }
  })

  it('writes a kustomization where it is told to', async () => {
    const folder = mkdtempSync(join(tmpdir(), 'kustomization-'))
    try {
      const { exitCode } = await command(`render --replicas 6 --kustomization ${folder}/new`)
      expect(exitCode).toBe(0)
      expect(readdirSync(join(folder, 'new')).sort()).toEqual(['kustomization.yaml', 'services.yaml'])
      expect(readFileSync(join(folder, 'new', 'kustomization.yaml'), 'utf8')).toMatch(
        /resources:\n {2}- \.\.\/.*\/base\n/,
      )
    } finally {
      rmSync(folder, { recursive: true, force: true })
    }
  })

  it.each([
    ['', 'Expected a command'],
    ['frob', "Unknown command 'frob'."],
    ['statsu', "Unknown command 'statsu'. Did you mean status?"],
    ['render --replica 3', "Unknown option '--replica'. Did you mean --replicas?"],
    ['restart --context --dry-run', "Option '--context <name>' argument '--dry-run' is invalid."],
    ['render --name', "Option '--name <name>' argument missing."],
    ['replace ../x', "Command-argument value '../x' is invalid for argument 'backup'. Expected the name"],
    ['-n shop', 'Expected a command'],
    ['render now', "Too many arguments for 'render'"],
    ['render --replicas many', "Expected --replicas to be a whole number, got 'many'"],
    ['render --volumes', '--volumes is not an option of render'],
    ['apply --kustomization x', '--kustomization is not an option of apply'],
    ['render --nope', "Unknown option '--nope'"],
    ['apply --timeout 0', 'Expected --timeout to be 1 to 86400 seconds'],
    ['render --down-after-ms 2x', 'Expected --down-after-ms to be milliseconds'],
    ['\x1b[2J', "Unknown command '\\u001b[2J'"],
    ['render --label x', 'Expected --label to be key=value'],
    ['status redis-0', "Too many arguments for 'status'"],
    ['switchover redis-0 redis-1', "Too many arguments for 'switchover'"],
    ['fence', "Missing required argument 'pods'"],
    ['scale many', "Command-argument value 'many' is invalid for argument 'replicas'. Expected a whole number"],
    ['scale', "Missing required argument 'replicas'"],
    ['wake --overlay tls', '--overlay is not an option of wake'],
    ['delete --no-password', '--no-password is not an option of delete'],
    ['apply --no-password --secret mine', '--no-password cannot be combined with --secret'],
    ['apply --dry-run', '--dry-run is not an option of apply'],
  ])('%j is wrong usage', async (args, reason) => {
    const { exitCode, stdout, stderr } = await command(args)
    expect({ exitCode, stdout }).toEqual({ exitCode: 2, stdout: '' })
    expect(stderr).toContain(`switchmaster-manifests: ${reason}`)
    expect(stderr.trim().split('\n')).toHaveLength(1)
  })

  it.each([
    ['render --chart out', []],
    ['render --chart out --replicas 5 -n shop', ['replicas', 'namespace']],
    ['render --replicas 5', []],
  ])('%s warns of the flags that the chart does not take', (args, unusedByChart) => {
    expect(readFlags(args.split(' '), {})).toMatchObject({ flags: { unusedByChart } })
  })

  it('says in a sentence what it refuses', async () => {
    expect(await command('render --sentinels 4')).toMatchObject({
      exitCode: 1,
      stderr: expect.stringMatching(/^switchmaster-manifests: --sentinels is 4, .*\(OPTIONS_INVALID\)\n$/),
    })
  })

  it.each([
    ['--down-after-ms 5', '--down-after-ms must be'],
    ['--failover-hook off', 'to be true or false'],
    ['--failover-timeout-ms 5', '--failover-timeout-ms must be'],
    ['--replicas 11', '--replicas must be'],
    ['--master-name masterName!', '--master-name "masterName!"'],
    ['--storage-size 10', '--storage-size "10"'],
    ['--storage-class A', '--storage-class "A"'],
    [
      '--classic --master-name m --label a=b',
      '--classic takes only a namespace and an image, not --master-name, --label.',
    ],
    ['--label app.kubernetes.io/instance=x', 'so use --name.'],
  ])('names the flag in its refusal of %s', async (args, reason) => {
    expect((await command(`render ${args}`)).stderr).toContain(reason)
  })

  it('names the variable of a password that it refuses', async () => {
    expect((await command('render', { REDIS_SENTINEL_PASSWORD: 'pw\n' })).stderr).toContain(
      'REDIS_SENTINEL_PASSWORD may',
    )
  })

  it('takes options before and after the command, in every form', () => {
    const read = (args: string) => readFlags(args.split(' '), {})
    const plain = read('apply --namespace shop --overlay tls,metrics --no-wait --label a=-b')
    expect(plain).toMatchObject({
      flags: { wait: false, options: { namespace: 'shop', overlays: ['tls', 'metrics'] } },
    })
    expect(read('-nshop --no-wait --label=a=-b -o tls apply --overlay=metrics')).toEqual(plain)
    expect(read('--dry-run fence redis-0 -n shop redis-1')).toMatchObject({
      order: { operation: 'fence', rest: ['redis-0', 'redis-1'], namespace: 'shop', dryRun: true },
    })
    expect(read('-n shop forward -- node --name x --help -v -- y')).toMatchObject({
      order: { name: undefined, rest: ['node', '--name', 'x', '--help', '-v', '--', 'y'] },
    })
  })

  it('takes durations with and without a unit', () => {
    const read = (args: string) => readFlags(args.split(' '), {})
    const plain = read('apply --timeout 90 --down-after-ms 2500 --failover-timeout-ms 60000')
    expect(plain).toMatchObject({ flags: { timeoutMs: 90_000, options: { downAfterMs: 2500 } } })
    expect(read('apply --timeout 1.5m --down-after-ms 2.5S --failover-timeout-ms 1min')).toEqual(plain)
  })

  it('advises kubectl commands that reach the same cluster', () => {
    expect(
      withConnection('if not: kubectl -n shop delete pod redis-0', { kubeconfig: "/my $& it's", context: 'prod' }),
    ).toBe("if not: kubectl --kubeconfig '/my $& it'\\''s' --context prod -n shop delete pod redis-0")
  })

  it('says in a sentence that there is no kubeconfig', async () => {
    const { exitCode, stderr } = await command('apply --kubeconfig /nowhere/config')
    expect(exitCode).toBe(1)
    expect(stderr).toMatch(/^switchmaster-manifests: The kubeconfig cannot be read: .*\(CLUSTER_UNREACHABLE\)\n$/)
  })

  it('helps', async () => {
    expect((await command('--help')).stdout).toContain('Usage:')
    expect((await command('-v')).stdout).toMatch(/^\d+\.\d+\.\d+\n$/)
  })
})
