/**
 * What the client is tried with. `packages` are installed in a fresh project beside the packed client, `uses` are
 * command lines that run there one after the other: all of them succeed, or the use does not work. Where what a tool `needs`
 * does not succeed, it cannot be tried here.
 */

/** Declarations are checked, too. */
const strict = ['--strict', '--target', 'es2022', '--types', 'node']

/** Each of TypeScript's settings, with the kinds of file that mean something else under it. */
const settings = (commonjs) => [
  { name: 'commonjs', flags: ['--module', 'commonjs', ...commonjs], files: ['ts'] },
  { name: 'node16', flags: ['--module', 'node16'], files: ['cts', 'mts'] },
  { name: 'nodenext', flags: ['--module', 'nodenext'], files: ['cts', 'mts'] },
  { name: 'bundler', flags: ['--module', 'esnext', '--moduleResolution', 'bundler'], files: ['mts'] },
]

const typescript = (version, { types, commonjs = [] }) => ({
  name: 'TypeScript',
  versionOf: 'typescript',
  packages: { typescript: version, '@types/node': types },
  uses: settings(commonjs).map(({ name, flags, files }) => ({
    name,
    commands: [
      ['tsc', ...strict, '--outDir', name, ...flags, ...files.map((kind) => `typed.${kind}`)],
      ...files.map((kind) => ['node', `${name}/typed.${kind.replace('ts', 'js')}`]),
    ],
  })),
})

const runtime = (name, packages, command = [name.toLowerCase()], rest = {}) => ({
  name,
  versionOf: name.toLowerCase(),
  packages,
  uses: [
    { name: 'require', commands: [[...command, 'require.cjs']] },
    { name: 'import', commands: [[...command, 'import.mjs']] },
  ],
  ...rest,
})

const bundler = (name, packages, command) => ({
  name,
  versionOf: name,
  packages,
  uses: ['import.mjs', 'require.cjs'].map((entry) => ({
    name: entry.split('.')[0],
    commands: [[...command(entry)], ['node', 'bundle.cjs']],
  })),
})

/** The package of ioredis does not hold its tests. `IOREDIS_REPOSITORY` may be a copy of the repository that does. */
const ioredisRepository = process.env.IOREDIS_REPOSITORY ?? 'https://github.com/redis/ioredis.git'

/** The test kit of @switchmaster/e2e, on its example service. */
const testKit = (runner, packages, command) => ({
  name: `The test kit with ${runner}`,
  versionOf: Object.keys(packages)[0],
  packages,
  example: 'job-queue',
  uses: [{ name: 'job-queue', commands: [command] }],
})

const tracing = {
  '@opentelemetry/instrumentation-ioredis': '0',
  '@opentelemetry/instrumentation': '0',
  '@opentelemetry/api': '1',
  '@opentelemetry/context-async-hooks': '3',
  '@opentelemetry/sdk-trace': '3',
}

const REGISTER = '@switchmaster/client/register'

/** An application on ioredis 5 under `register`, alone and beside other tools that hook into module loading. */
const register = (node) => {
  const replaced = (name, ...flags) => ({ name, commands: [['node', ...flags, 'unmodified.mjs']] })
  const traced = (name, ...flags) => ({ name, commands: [['node', ...flags, 'unmodified.mjs', 'traced']] })
  const bundle = ['esbuild', 'unmodified-bundled.cjs', '--bundle', '--platform=node', '--outfile=bundle.cjs']
  return {
    name: 'register on Node',
    versionOf: 'node',
    packages: { node, ioredis: '5', tsx: '4', esbuild: '0.28', ...tracing },
    uses: [
      replaced('--require', '--require', REGISTER),
      replaced('--import', '--import', REGISTER),
      replaced('tsx', '--import', 'tsx', '--import', REGISTER),
      traced('before OpenTelemetry', '--require', REGISTER, '--require', './tracing.cjs'),
      traced('after OpenTelemetry', '--require', './tracing.cjs', '--require', REGISTER),
      traced('before its ESM hook', '--import', REGISTER, '--import', './tracing-hook.mjs'),
      traced('after its ESM hook', '--import', './tracing-hook.mjs', '--import', REGISTER),
      { name: 'warns of a bundle', commands: [bundle, ['node', '--require', REGISTER, 'bundle.cjs']] },
    ],
  }
}

/** TypeScript up to 5.9 has the resolution that projects from before `exports` use. */
const node10 = { types: '20', commonjs: ['--moduleResolution', 'node', '--esModuleInterop'] }

export const tools = [
  typescript('~5.0', node10),
  typescript('~5.4', node10),
  typescript('~5.9', node10),
  typescript('7', { types: '26' }),
  {
    name: "ioredis' own type tests",
    versionOf: 'ioredis',
    packages: { tsd: '0.31', '@types/node': '20' },
    needs: ['git', 'ls-remote', ioredisRepository, 'HEAD'],
    uses: [{ name: 'import', commands: [['node', 'ioredis-types.mjs', ioredisRepository]] }],
  },
  // One copy with that of the application, which has the newest.
  runtime('ioredis', { ioredis: '6' }, ['node']),
  runtime('Node', { node: '26' }, ['node'], { here: true }),
  ...['26.0', '26'].map(register),
  runtime('Bun', { bun: '1' }),
  runtime('Deno', { deno: '2' }, ['deno', 'run', '--allow-all']),
  {
    name: 'Jest',
    versionOf: 'jest',
    packages: { jest: '30' },
    uses: [{ name: 'defaults', commands: [['jest', 'jest.test.js']] }],
  },
  {
    name: 'vitest',
    versionOf: 'vitest',
    packages: { vitest: '5' },
    uses: [{ name: 'defaults', commands: [['vitest', 'run', 'vitest.test.mjs']] }],
  },
  testKit('node:test', { node: '26' }, ['node', '--test', 'job-queue.node-test.mjs']),
  testKit('vitest', { vitest: '5' }, ['vitest', 'run', 'job-queue.test.mjs']),
  testKit('Jest', { jest: '30' }, [
    ...['node', '--experimental-vm-modules', 'node_modules/jest/bin/jest.js'],
    ...['--testRegex', 'job-queue.jest.mjs$', '--moduleFileExtensions', 'mjs', 'js', 'json'],
  ]),
  {
    name: 'OpenTelemetry for ioredis',
    versionOf: '@opentelemetry/instrumentation-ioredis',
    packages: tracing,
    uses: ['require', 'import'].map((name) => ({ name, commands: [['node', 'traced.cjs', name]] })),
  },
  {
    name: 'OpenTelemetry for Prometheus',
    versionOf: '@opentelemetry/exporter-prometheus',
    packages: {
      '@opentelemetry/exporter-prometheus': '0',
      '@opentelemetry/sdk-metrics': '3',
      '@opentelemetry/api': '1',
    },
    uses: [{ name: 'import', commands: [['node', 'prometheus.mjs']] }],
  },
  {
    name: 'pino',
    versionOf: 'pino',
    packages: { pino: '10' },
    uses: [{ name: 'import', commands: [['node', 'logged.mjs']] }],
  },
  bundler('esbuild', { esbuild: '0.28' }, (entry) => [
    'esbuild',
    entry,
    '--bundle',
    '--platform=node',
    '--outfile=bundle.cjs',
  ]),
  bundler('webpack', { webpack: '5', 'webpack-cli': '7' }, (entry) => [
    'webpack',
    '--mode=production',
    '--target=node',
    `--entry=./${entry}`,
    '--output-path=.',
    '--output-filename=bundle.cjs',
  ]),
  bundler(
    'rollup',
    {
      rollup: '4',
      '@rollup/plugin-commonjs': '29',
      '@rollup/plugin-json': '6',
      '@rollup/plugin-node-resolve': '16',
    },
    (entry) => [
      'rollup',
      entry,
      '--format=cjs',
      '--file=bundle.cjs',
      '--plugin=node-resolve={preferBuiltins:true}',
      '--plugin=commonjs',
      '--plugin=json',
    ],
  ),
]
