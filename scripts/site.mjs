import { join } from 'node:path'
import { runInForeground } from './run.mjs'
import { setUp, site, toolchain, workspace } from './setup/index.mjs'
import { root } from './setup/paths.mjs'
import { runQuietly, say } from './setup/shell.mjs'

const tool = (name) => join(root, 'docs/node_modules/.bin', name)

/** One folder for each package, with a page for each export, made of its doc comments. */
function makeReference(env) {
  for (const name of ['client', 'e2e', 'manifests']) {
    say(`reading the doc comments of packages/${name}`)
    const source = join(root, 'packages', name)
    runQuietly(
      tool('typedoc'),
      [
        ...['--options', join(root, 'docs/typedoc.json')],
        ...['--tsconfig', join(source, 'tsconfig.json')],
        ...['--entryPoints', join(source, 'src/index.ts')],
        ...['--out', join(root, 'docs/reference', name)],
        ...['--name', `@switchmaster/${name}`],
      ],
      { env, cwd: root },
    )
  }
}

const [what = 'build', ...rest] = process.argv.slice(2)
const env = setUp(toolchain, workspace, site)
makeReference(env)
await runInForeground(tool('vitepress'), [what, 'docs', ...rest], env)
if (what === 'build' && process.exitCode === 0) {
  await runInForeground('node', ['docs/.vitepress/search.check.mjs'], env)
}
