import { cpSync, rmSync, statSync } from 'node:fs'
import { build } from 'rolldown'

// Runs in the client's folder before it is packed. Three hundred small files take longer to open than to read: `lib`, which is
// published, has the same in few.

/** The types, and the two that pass on `index.js` to `require()` and to `import`. */
const asTscWroteIt = /\.d\.m?ts$|^dist\/(require\.js|import\.mjs)$/

/** All packages but the one that tells an older Node.js what `using` means. */
const packages = /^(?!@oxc-project)[\w@]/

const apart = {
  // An old Node.js has to be able to parse the file that checks its version.
  'register/index': ['./install.js'],
  // `register` loads the client that applications import, because a copy of its own would have a second topology.
  'register/install': ['../index.js'],
}

rmSync('lib', { recursive: true, force: true })
cpSync('dist', 'lib', { recursive: true, filter: (path) => statSync(path).isDirectory() || asTscWroteIt.test(path) })
for (const entry of ['index', 'otel/index', 'register/index', 'register/install', 'cli/main']) {
  await build({
    input: `src/${entry}.ts`,
    platform: 'node',
    external: [packages, ...(apart[entry] ?? [])],
    makeAbsoluteExternalsRelative: false,
    transform: { target: 'node22' },
    output: { dir: `lib/${entry}/..`, format: 'cjs', chunkFileNames: '[name].js' },
  })
}
