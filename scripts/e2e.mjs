import { runInForeground } from './run.mjs'
import { build, compiler, openssl, redis, setUp, toolchain, workspace } from './setup/index.mjs'
import { serverNamed } from './setup/servers.mjs'

const args = process.argv.slice(2)

/** Replaces `--server redis` and `--server valkey` with the path of the newest release. */
function server(env) {
  const at = args.indexOf('--server') + 1
  if (at > 0 && at < args.length) args[at] = serverNamed(args[at], env)
  return env
}

const extras = args[0] === 'field' ? [openssl, compiler, server] : args.includes('--simulate') ? [compiler] : []
const env = setUp(redis, ...extras, toolchain, workspace, build)
await runInForeground('node', ['packages/e2e/dist/cli/main.js', ...args], env)
