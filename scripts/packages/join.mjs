import { cpSync, rmSync, statSync } from 'node:fs'
import { basename, dirname, relative, sep } from 'node:path'
import { build } from 'rolldown'

// Runs in the client's folder before it is packed. Three hundred small files take longer to open than to read: `lib`, which is
// published, has the same in few.

/** The types, and the entry points that check the version of Node.js before they load a bundle. */
const asTscWroteIt = /\.d\.m?ts$|^dist\/(require|import|otel\/index|base\/(check-node|node-version))\.m?js$/

/** All packages but the one that tells an older Node.js what `using` means. */
const packages = /^(?!@oxc-project)[\w@]/

const apart = {
  // An old Node.js has to be able to parse the file that checks its version.
  'register/index': ['./install.js'],
  // `register` loads the client that applications import, because a copy of its own would have a second topology.
  'register/install': ['../index.js'],
}

/** The features that a client loads with `require()` on first use. The bundler would put them into the file that it always loads. */
const ON_FIRST_USE = [
  'cache/client-cache',
  'durable/durable',
  'durable/durable-writes',
  'once/exactly-once',
  'reads/client-reads',
  'switchover/switchover',
]

/** What every client loads is one file. The features' error classes belong to it, because the package exports them. */
const isCore = (path) => {
  const [first, name] = relative('src', path).split(sep)
  const isFeature = ON_FIRST_USE.some((feature) => dirname(feature) === first) && name !== 'errors.ts'
  return first !== 'index.ts' && !isFeature
}
const codeSplitting = { groups: [{ name: 'core', test: isCore }] }

rmSync('lib', { recursive: true, force: true })
cpSync('dist', 'lib', { recursive: true, filter: (path) => statSync(path).isDirectory() || asTscWroteIt.test(path) })
for (const entry of ['index', 'otel/recorders', 'register/index', 'register/install', 'cli/main']) {
  const features = entry === 'index' ? ON_FIRST_USE : []
  const inputs = [[basename(entry), entry], ...features.map((feature) => [feature, feature])]
  await build({
    input: Object.fromEntries(inputs.map(([name, source]) => [name, `src/${source}.ts`])),
    platform: 'node',
    external: [packages, ...(apart[entry] ?? []), ...features.map((feature) => `./${feature}.js`)],
    makeAbsoluteExternalsRelative: false,
    transform: { target: 'node22' },
    output: {
      dir: `lib/${entry}/..`,
      format: 'cjs',
      // The declarations have these comments, and scanning them here would take an eighth of the import's own time.
      comments: { jsdoc: false },
      chunkFileNames: '[name].js',
      ...(entry === 'index' && { codeSplitting }),
    },
  })
}
