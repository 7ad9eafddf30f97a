import { cpSync, readFileSync, rmSync } from 'node:fs'
import { basename, dirname, join, relative, resolve, sep } from 'node:path'
import { build } from 'rolldown'

// Runs in the client's folder before it is packed. Three hundred small files take longer to open than to read: `lib`, which is
// published, has the same in few.

/** These check the version of Node.js before they load a bundle, so they stay as tsc wrote them. */
const UNBUNDLED = ['require.js', 'import.mjs', 'otel/index.js', 'base/check-node.js', 'base/node-version.js']

const ENTRY_TYPES = ['require.d.ts', 'import.d.mts', 'otel/index.d.ts', 'register/index.d.ts']

const RELATIVE_IMPORT = /\b(?:from |import[ (]|require\()['"](\.[^'"]+)\.(m?)js['"]/g

/** `exports` hides every declaration file that the entry points do not import, directly or indirectly. */
function reachableTypes() {
  const files = new Set(ENTRY_TYPES)
  // The loop also visits the files that it adds.
  for (const file of files) {
    const code = readFileSync(join('dist', file), 'utf8').replace(/^\s*\/\*\*.*?\*\//gms, '')
    for (const [, path, m] of code.matchAll(RELATIVE_IMPORT)) files.add(join(dirname(file), `${path}.d.${m}ts`))
  }
  return files
}

const packages = /^[\w@]/

const apart = {
  // An old Node.js has to be able to parse the file that checks its version.
  'register/index': ['./install.js'],
  // `register` loads the client that applications import, because a copy of its own would have a second topology.
  'register/install': ['../index.js'],
}

/** The features that a client loads with `require()` on first use. The bundler would put them into the file that it always loads. */
const ON_FIRST_USE = [
  'cache/client-cache',
  'durable/method/durable',
  'durable/method/durable-writes',
  'reads/client-reads',
  'switchover/switchover',
  'unmarked/index',
]

/** What every client loads is one file. The features' error classes belong to it, because the package exports them. */
const isCore = (path) => {
  const parts = relative('src', path).split(sep)
  const isIn = (feature) => parts.join('/').startsWith(`${dirname(feature)}/`)
  const isFeature = ON_FIRST_USE.some(isIn) && parts.at(-1) !== 'errors.ts'
  return parts[0] !== 'index.ts' && !isFeature
}
const codeSplitting = { groups: [{ name: 'core', test: isCore }] }

const sourceOf = (entry) => (entry.startsWith('cli/') ? `${entry}.ts` : `src/${entry}.ts`)

rmSync('lib', { recursive: true, force: true })
for (const file of [...UNBUNDLED, ...reachableTypes()]) cpSync(join('dist', file), join('lib', file))
for (const entry of ['index', 'otel/recorders', 'register/index', 'register/install', 'cli/main']) {
  const features = entry === 'index' ? ON_FIRST_USE : []
  const inputs = [[basename(entry), entry], ...features.map((feature) => [feature, feature])]
  await build({
    input: Object.fromEntries(inputs.map(([name, source]) => [name, sourceOf(source)])),
    platform: 'node',
    resolve: { alias: { '#library': resolve('src') } },
    external: [packages, ...(apart[entry] ?? []), ...features.map((feature) => `./${feature}.js`)],
    makeAbsoluteExternalsRelative: false,
    transform: { target: 'node26' },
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
