import { spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempSync, renameSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { until } from '../../../../e2e/src/base/wait.js'
import { Link } from '../../../../e2e/src/clusters/link.js'
import { freePorts } from '../../../../e2e/src/clusters/local/ports.js'
import { BACKWARDS, PRINTABLE } from '../../printable.js'
import { BASE, ScriptedCluster } from '../scripted-cluster.js'

/** Its whole path: what starts it here has the same name, and comes first on PATH. */
const HAPROXY = spawnSync('sh', ['-c', 'command -v haproxy'], { encoding: 'utf8' }).stdout.trim()
const host = '127.0.0.1'
const ODD = [' ends blank ', '\\x41\\n\\', '$(id)`id`$HOME', '-n', '%s%%', '%[src]', 'größe']

/** The component's script and a real HAProxy, with a mounted Secret of its own: pods see a change at their own time. */
const startProxy = async ({ pods }: ScriptedCluster, password: string) => {
  const folder = mkdtempSync(join(tmpdir(), 'switchmaster-haproxy-'))
  const mount = (text: string): void => {
    for (const key of ['password', 'sentinel-password']) {
      writeFileSync(join(folder, 'next'), text)
      renameSync(join(folder, 'next'), join(folder, key))
    }
  }
  mount(password)
  const [port = 0, health = 0] = await freePorts(host, 2)
  // Its ports are those of a pod: here it gets free ones, for this machine alone.
  const binds = `s/bind .*:6379.*/bind ${host}:${port}/; s/bind .*:8080.*/bind ${host}:${health}/`
  const program = `#!/bin/sh\nsed -i.pod '${binds}' "$4"\nexec ${HAPROXY} "$@"\n`
  writeFileSync(join(folder, 'haproxy'), program, { mode: 0o755 })
  const services = pods.flatMap(({ name, port }) => {
    const service = `${name.toUpperCase().replace('-', '_')}_SERVICE`
    return Object.entries({ [`${service}_HOST`]: host, [`${service}_PORT`]: String(port) })
  })
  const env = { POD_NAME: 'redis-haproxy-0', AUTH_DIR: folder, RUN_DIR: folder, CONFIG_DIR: folder }
  const child = spawn('sh', [join(BASE, '../components/haproxy/haproxy.sh')], {
    env: { PATH: `${folder}:${process.env.PATH}`, ...env, ...Object.fromEntries(services) },
  })
  const gone = once(child, 'exit')
  let output = ''
  for (const stream of [child.stdout, child.stderr]) stream.on('data', (chunk) => (output += chunk))
  return {
    port,
    mount,
    output: () => output,
    /** The servers that have failed their checks, ever. */
    down: () => [...new Set(output.match(/(?<=Server \S+\/)\S+(?= is DOWN)/g))].sort(),
    async [Symbol.asyncDispose]() {
      child.kill()
      await gone
      rmSync(folder, { recursive: true, force: true })
    },
  }
}

test('HAProxy takes a changed password in before the servers or after them, and drops no connection', {
  timeout: 300_000,
}, async (context) => {
  if (!HAPROXY) return context.skip('haproxy is not installed')
  await using cluster = await ScriptedCluster.prepare({}, PRINTABLE)
  writeFileSync(join(cluster.auth, 'program-password'), 'of the application')
  for (const pod of cluster.pods) pod.start()
  const master = await cluster.healthy()
  // With the newline that a Secret has which was made from a file.
  await using proxy = await startProxy(cluster, `${PRINTABLE}\n`)
  const wait = (what: string, look: () => boolean | Promise<boolean>) =>
    until(async () => (await look()) || undefined, { timeoutMs: 20_000, everyMs: 100, what, explain: proxy.output })
  const replicas = cluster.nodes.filter((node) => node !== master).map(({ name }) => name)
  await wait('the replicas to be left out', () => proxy.down().length >= 2)
  const held = new Link({ host, port: proxy.port, password: PRINTABLE })
  context.onTestFinished(() => held.drop())
  const id = await held.ask('CLIENT', 'ID')
  const application = new Link({ host, port: proxy.port })
  context.onTestFinished(() => application.drop())
  await application.ask('AUTH', 'program', 'of the application')
  const applicationId = await application.ask('CLIENT', 'ID')

  const undisturbed = async (): Promise<void> => {
    // Checks that pass leave no word. Two that fail take less than this.
    const since = await master.uptime()
    await wait('some checks', async () => (await master.uptime()) >= since + 4)
    expect(proxy.down()).toEqual(replicas)
    expect(await held.ask('CLIENT', 'ID')).toBe(id)
    expect(await application.ask('SET', 'through', 'it')).toBe('OK')
    expect(await application.ask('CLIENT', 'ID')).toBe(applicationId)
  }
  const changes = (): number => proxy.output().split('using the new').length
  const mount = async (password: string): Promise<void> => {
    const before = changes()
    proxy.mount(password)
    await wait('HAProxy to see both keys', () => changes() >= before + 2)
  }
  /** The servers take it in, and then forget all others, as a restart has them. */
  const serve = async (password: string, meanwhile = async () => {}): Promise<void> => {
    const marks = cluster.pods.map((pod) => pod.output().length)
    cluster.setPassword(password)
    const uses = (key: string) => cluster.pods.every((pod, i) => pod.output(marks[i]).includes(`using the new ${key}`))
    await wait('the pods to use it', () => uses('password') && uses('sentinel-password'))
    await meanwhile()
    for (const pod of cluster.pods) await pod.ask('ACL', 'SETUSER', 'default', 'resetpass', `>${password}`)
  }

  // HAProxy first, and by way of one that the servers never see.
  await mount('a slip')
  await mount(BACKWARDS)
  await undisturbed()
  await serve(BACKWARDS)
  await undisturbed()

  for (const password of ODD) {
    await serve(password, () => mount(password))
    const refused = await master.info('errorstat_WRONGPASS')
    await undisturbed()
    expect(await master.info('errorstat_WRONGPASS'), 'old passwords are not tried in vain').toBe(refused)
  }
})
