import {
  copyFileSync,
  cpSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  realpathSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs'
import { delimiter, dirname, join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { root } from '../setup/paths.mjs'
import { runQuietly, tryQuietly } from '../setup/shell.mjs'

const programs = fileURLToPath(new URL('./programs', import.meta.url))

/**
 * Installs the packed client and a tool in a fresh project, and says which of the tool's uses work there. With an
 * `example` of the harness, that is installed as well, and the example is the program.
 */
export function tryTool(tool, { project, client, harness, here = false }) {
  cpSync(programs, project, { recursive: true })
  // TypeScript tells by their endings what files are.
  for (const kind of ['cts', 'mts']) copyFileSync(join(project, 'typed.ts'), join(project, `typed.${kind}`))
  writeFileSync(join(project, 'package.json'), JSON.stringify({ private: true }))
  if (here) link(project, client)
  else install(project, tool.example ? [client, harness] : [client], tool.packages)
  if (tool.example) {
    cpSync(join(project, 'node_modules/@switchmaster/e2e/examples', tool.example), project, { recursive: true })
  }

  const env = { ...process.env, PATH: [join(project, 'node_modules/.bin'), process.env.PATH].join(delimiter) }
  const results = tool.uses.map(({ name, commands }) => {
    for (const [program, ...args] of commands) {
      const { ok, output, reason } = tryQuietly(program, args, { cwd: project, env })
      if (!ok) return { name, ok, output: `${[program, ...args].join(' ')}: ${reason}\n${output}` }
    }
    return { name, ok: true }
  })
  return { version: versionOf(tool, project, env), results }
}

function install(project, tarballs, packages) {
  const wanted = Object.entries(packages).map(([name, range]) => `${name}@${range}`)
  // Some runtimes put their executable in place with an install script.
  const flags = ['--no-audit', '--no-fund', '--ignore-scripts=false', '--dangerously-allow-all-scripts']
  runQuietly('npm', ['install', ...flags, ...tarballs, ...wanted], { cwd: project })
}

/** Without a download: the packed client, with the dependencies and the tools that the workspace has. */
function link(project, tarball) {
  const modules = join(project, 'node_modules')
  const client = join(modules, '@switchmaster/client')
  mkdirSync(client, { recursive: true })
  runQuietly('tar', ['-xzf', tarball, '-C', client, '--strip-components=1'])
  for (const from of [join(root, 'packages/client/node_modules'), join(root, 'node_modules')]) {
    for (const name of namesIn(from)) {
      const to = join(modules, name)
      // The root package has the client's dependencies as well.
      if (existsSync(to)) continue
      mkdirSync(dirname(to), { recursive: true })
      symlinkSync(realpathSync(join(from, name)), to)
    }
  }
}

function namesIn(modules) {
  const visible = (folder) => readdirSync(folder).filter((name) => !name.startsWith('.'))
  return visible(modules).flatMap((name) =>
    name.startsWith('@') ? visible(join(modules, name)).map((inner) => `${name}/${inner}`) : [name],
  )
}

function versionOf({ versionOf: name }, project, env) {
  if (name === 'node') return tryQuietly('node', ['--version'], { env }).output.trim()
  return JSON.parse(readFileSync(join(project, 'node_modules', name, 'package.json'), 'utf8')).version
}
