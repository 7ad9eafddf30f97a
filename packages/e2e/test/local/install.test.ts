import { exec } from 'node:child_process'
import { once } from 'node:events'
import { existsSync, globSync, readFileSync } from 'node:fs'
import { cp, mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { deadLinks } from '../../../../scripts/test/dead-links.mjs'
import { isPromotion, startLocal } from '../../src/index.js'
import { atNight } from '../rounds.js'
import { going } from './going.js'
import { CLONE, installLinesOf, pack, ROOT } from './installed.js'

const TARBALL_WAYS = ['npm', 'pnpm', ...atNight('yarn')]
/** An install from git builds the whole workspace again. */
const GIT_WAYS = atNight('git')
const WAYS = [...GIT_WAYS, ...TARBALL_WAYS]

/** Increments a counter at the start, and again for each line of input. */
const PROGRAM = `import { Redis } from '@switchmaster/client'

const redis = new Redis()
redis.on('error', () => {})
const write = async () => console.log('wrote', await redis.incr(process.cwd()))
await write()
await redis.wait(2, 10000)
console.log('replicated')
process.stdin.on('data', write)
`

/** Stands in for the registry of our scope, and records what it is asked for. */
const requests: string[] = []
const registry = createServer((request, response) => {
  requests.push(request.url ?? '')
  response.writeHead(404).end('{}')
})

let base: string

const sh = async (command: string, cwd: string): Promise<string> => {
  const { stdout } = await promisify(exec)(command, { cwd, timeout: 400_000 }).catch((error) => {
    throw new Error(`${error.message}\n${error.stdout}`)
  })
  return stdout.trim()
}

/** A repository with the files of this checkout as they are now, so that uncommitted changes are tested too. */
const snapshot = async (): Promise<string> => {
  const clone = join(base, 'clone')
  const files = (await sh('git ls-files -z --cached --others --exclude-standard', ROOT)).split('\0')
  for (const file of files)
    if (file !== '' && existsSync(join(ROOT, file))) await cp(join(ROOT, file), join(clone, file))
  const git = 'git -c user.name=test -c user.email=test@example.com -c commit.gpgsign=false -c gc.auto=0'
  await sh(`git init -q && git add -A && ${git} commit -q --no-verify -m snapshot`, clone)
  return clone
}

const installInEmptyProject = async (way: string, line: string): Promise<void> => {
  const cwd = join(base, way)
  const { port } = registry.address() as AddressInfo
  await mkdir(cwd)
  await writeFile(join(cwd, 'package.json'), '{ "private": true }')
  await writeFile(join(cwd, 'program.mjs'), PROGRAM)
  await writeFile(join(cwd, '.npmrc'), `@switchmaster:registry=http://127.0.0.1:${port}/\naudit=false\n`)
  await sh(line, cwd)
}

const PAGES = globSync('docs/*.md', { cwd: ROOT })

const gitInstallLine = (): string => {
  const manual = PAGES.map((page) => readFileSync(join(ROOT, page), 'utf8')).join('\n')
  const [line] = /^npm install .*@git\+file.*/m.exec(manual) ?? []
  if (line === undefined) throw new Error('The manual has no line that installs from git.')
  return line
}

const packageIn = (way: string, name: string): string => join(base, way, 'node_modules/@switchmaster', name)

beforeAll(async () => {
  base = await mkdtemp(join(tmpdir(), 'install-'))
  await once(registry.listen(0, '127.0.0.1'), 'listening')
  // One install for all three printed lines saves time. The night tests run the lines as they are.
  const paths = pack()
    .map((line) => line.slice(line.indexOf('"')))
    .join(' ')
  // Yarn has a default registry of its own, and its cache would serve an earlier tarball of the same version.
  const yarnOptions = `--registry ${await sh('npm config get registry', base)} --cache-folder ${join(base, 'cache')}`
  const lines = {
    git: gitInstallLine().replace(CLONE, await snapshot()),
    // The README installs only the client, and the printed lines add the other packages.
    npm: ['set -e', installLinesOf('README.md').replace(CLONE, ROOT), `npm install ${paths}`].join('\n'),
    pnpm: `pnpm add ${paths}`,
    yarn: `${join(ROOT, 'scripts/node_modules/.bin/yarn')} add ${yarnOptions} ${paths}`,
  }
  const selected = Object.entries(lines).filter(([way]) => WAYS.includes(way))
  const results = await Promise.allSettled(selected.map(([way, line]) => installInEmptyProject(way, line)))
  expect(results.filter(({ status }) => status === 'rejected')).toEqual([])
}, 500_000)

afterAll(async () => {
  registry.close()
  await rm(base, { recursive: true, force: true })
})

describe('installed outside the checkout: from git, and from the tarballs with each package manager', () => {
  it('no install asks a registry for one of our packages', async () => {
    expect(requests).toEqual([])
    // The stub would have seen it.
    await expect(sh('npm view @switchmaster/client', join(base, 'npm'))).rejects.toThrow('404')
    expect(requests).toEqual(['/@switchmaster%2fclient'])
  })

  it.each(WAYS)("%s: the client's command runs, and require() loads the client", async (way) => {
    const cwd = join(base, way)
    const { version } = JSON.parse(await sh('cat package.json', ROOT))
    expect(await sh('node_modules/.bin/switchmaster --version', cwd)).toBe(version)
    expect(await sh(`node -p "typeof require('@switchmaster/client').Redis.prototype.switchover"`, cwd)).toBe(
      'function',
    )
  })

  it.each(WAYS)('%s: register gives ioredis the client that the application imports', async (way) => {
    const ioredis = join(ROOT, 'neighbours/node_modules/ioredis-5')
    const client = `new (require('${ioredis}'))({ sentinels: [{ host: '127.0.0.1' }], lazyConnect: true })`
    const code = `${client} instanceof require('@switchmaster/client').Redis`
    for (const flag of ['--require', '--import'])
      expect(await sh(`node ${flag} @switchmaster/client/register -p "${code}"`, join(base, way))).toBe('true')
  })

  it.each(TARBALL_WAYS)('%s: the harness finds the client and the manifests beside it', async (way) => {
    const cwd = join(base, way)
    expect(await sh('node_modules/.bin/switchmaster-e2e list', cwd)).toContain('master-killed')
    expect(await sh('node_modules/.bin/switchmaster-manifests render', cwd)).toContain('kind: StatefulSet')
    const resolve = `require('node:module').createRequire(require.resolve('@switchmaster/e2e')).resolve`
    for (const name of ['client', 'manifests'])
      expect(await sh(`node -p "${resolve}('@switchmaster/${name}')"`, cwd)).toContain(cwd)
  })

  it('the packed harness simulates a seed alike alone and behind another', async ({ skip }) => {
    skip(process.platform !== 'linux', 'The simulation needs Linux.')
    const explore = 'node_modules/.bin/switchmaster-e2e explore --simulate --durable true --trace --jobs 1'
    const runs = `${explore} --seeds 18 --report alone && ${explore} --seeds 15,18 --report second`
    expect(await sh(`${runs} && diff -rq alone/seed-18-* second/seed-18-*`, join(base, 'npm'))).toContain(
      '2 of 2 schedules passed',
    )
  }, 240_000)

  it('the packed harness runs its own copy of the server scripts', async () => {
    const start = 'startLocal({ recommended: true, replicas: 0, sentinels: 1 })'
    const code = `import('@switchmaster/e2e').then((e2e) => e2e.${start}).then((cluster) => cluster.close())`
    await expect(sh(`node -e "${code}"`, join(base, 'pnpm'))).resolves.toBe('')
  })

  it.each([...GIT_WAYS.map((way) => [way, 'client']), ['npm', 'client'], ['npm', 'e2e'], ['npm', 'manifests']])(
    '%s: every link and picture in the pages of %s leads to a file of that package',
    async (way, name) => {
      const cwd = packageIn(way, name)
      const pages = globSync('**/*.md', { cwd }).filter((page) => !page.startsWith('node_modules/'))
      expect(pages).toEqual(expect.arrayContaining([...PAGES, 'docs/guarantees.md']))
      expect(await sh(`find docs -type f ! -name '*.md' ! -name '*.svg'`, cwd)).toBe('')
      expect(pages.flatMap((page) => deadLinks(cwd, page).map((href) => `${page}: ${href}`))).toEqual([])
    },
  )

  it.each(WAYS)('%s: a copy of server/ has the Compose example and the alerts, and installs the hook', async (way) => {
    const cwd = join(base, way, 'server')
    await sh('cp -r node_modules/@switchmaster/client/server .', join(base, way))
    // npm leaves out or renames a .gitignore.
    await sh(`diff -r -x .gitignore -x alerts.yaml -x dashboard.json . ${base}/clone/server`, cwd)
    for (const name of ['alerts.yaml', 'dashboard.json'])
      await sh(`diff ${name} ${ROOT}/packages/manifests/kustomize/components/metrics`, cwd)
    expect(await sh(`find . -name '*.sh' ! -perm -100`, cwd)).toBe('')
    const env = 'REDIS_PASSWORD=a REDIS_SENTINEL_PASSWORD=b MASTER="127.0.0.1 6379"'
    expect(await sh(`${env} ./configure.sh sentinel written.conf && cat written.conf`, cwd)).toMatch(
      /^sentinel notification-script mymaster .*server\/scripts\/failover-hook\.sh/m,
    )
  })

  it.each([...GIT_WAYS, 'npm'])(
    '%s: the client has exactly the declaration files that the compiler reads',
    async (way) => {
      const cwd = join(base, way)
      const imports = ['', '/otel', '/register'].map((entry) => `import '@switchmaster/client${entry}'\n`).join('')
      const files = ['types.mts', 'types.cts']
      for (const file of files) await writeFile(join(cwd, file), imports)
      const compilerOptions = {
        module: 'nodenext',
        types: ['node'],
        typeRoots: [`${ROOT}/node_modules/@types`],
        paths: { '@opentelemetry/api': [`${ROOT}/packages/client/node_modules/@opentelemetry/api`] },
      }
      await writeFile(join(cwd, 'tsconfig.json'), JSON.stringify({ files, compilerOptions }))
      const listed = await sh(`${ROOT}/node_modules/.bin/tsc --noEmit --listFiles`, cwd)
      const read = listed.match(/(?<=@switchmaster\/client\/).*/g) ?? []
      expect(globSync('**/*.d.{ts,mts}', { cwd: packageIn(way, 'client') }).sort()).toEqual(read.toSorted())
    },
  )

  it('a program in each project writes through a killed master', async () => {
    await using cluster = await startLocal({ replicas: 2, sentinels: 3, downAfterMs: 1000 })
    const programs = WAYS.map((way) => going(['program.mjs'], { cwd: join(base, way), env: cluster.env }))
    try {
      await Promise.all(programs.map((program) => program.prints('replicated')))

      await cluster.kill(cluster.master, 'SIGKILL')
      for (const program of programs) program.types('\n')
      await cluster.events.waitFor(isPromotion)
      await Promise.all(programs.map((program) => program.prints('wrote 2')))
      expect(programs.map((program) => program.printed())).toEqual(WAYS.map(() => 'wrote 1\nreplicated\nwrote 2\n'))
    } finally {
      await Promise.allSettled(programs.map((program) => program.end()))
    }
  })
})
