import { readFile } from 'node:fs/promises'
import { join, relative } from 'node:path'
import { V8CoverageProvider } from '@vitest/coverage-v8/dist/provider.js'
import { root } from '../setup/paths.mjs'
import { runQuietly } from '../setup/shell.mjs'
import { summary } from './summary.mjs'

const BUILT = /(?<=\/packages\/[^/]+\/)dist\/(.+)\.js$/
const CLIENT_DIST = join(root, 'packages/client/dist')
const CLIENT_MAPS = join(root, 'node_modules/.cache/client-maps')

const sourceOf = (file) => file.replace(BUILT, 'src/$1.ts')

/** tsc turns an import into `const name_1 = require(…)`, which would count as a covered line. */
const isCompiledImport = ({ type, id, init }) =>
  type === 'VariableDeclarator' && /_\d+$/.test(id.name) && init?.type === 'CallExpression'

/** The client is built without source maps, so they come from a second build. */
function buildClientMaps() {
  const output = ['--outDir', CLIENT_MAPS, '--tsBuildInfoFile', join(CLIENT_MAPS, '.tsbuildinfo')]
  const tsc = join(root, 'node_modules/.bin/tsc')
  runQuietly(tsc, ['-p', 'packages/client', '--sourceMap', ...output], { env: process.env, cwd: root })
}

/** Counts what runs from a package's `dist` for its `src`. A test that imports a package by name loads `dist`. */
export class Provider extends V8CoverageProvider {
  initialize(vitest) {
    super.initialize(vitest)
    this.options = { ...this.options, ignoreNode: isCompiledImport }
  }

  generateCoverage(context) {
    buildClientMaps()
    return super.generateCoverage(context)
  }

  isIncluded(file, ...rest) {
    return super.isIncluded(sourceOf(file), ...rest)
  }

  /** Node.js loads the client's CommonJS without Vite, so V8's offsets refer to the file as it is on disk. */
  async transformFile(file, ...rest) {
    if (!file.startsWith(CLIENT_DIST)) return super.transformFile(file, ...rest)
    const map = JSON.parse(await readFile(`${file.replace(CLIENT_DIST, CLIENT_MAPS)}.map`, 'utf8'))
    return { code: await readFile(file, 'utf8'), map: { ...map, sources: [sourceOf(file)] } }
  }

  async generateReports(coverage, ...rest) {
    await super.generateReports(coverage, ...rest)
    const files = coverage.files().map((file) => ({
      file: relative(root, file),
      ...coverage.fileCoverageFor(file).toSummary().lines,
    }))
    const report = relative(root, join(this.options.reportsDirectory, 'index.html'))
    this.ctx.logger.log([...summary(files), `The report for each file is in ${report}.`].join('\n'))
  }
}
