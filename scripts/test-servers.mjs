import { runInForeground } from './run.mjs'
import { build, openssl, setUp, toolchain, workspace } from './setup/index.mjs'
import { setUpServers } from './setup/servers.mjs'

// The paths of servers come first. Everything from the first option on is for vitest.
const args = process.argv.slice(2)
const firstOption = args.findIndex((arg) => arg.startsWith('-'))
const paths = args.splice(0, firstOption === -1 ? args.length : firstOption)

const env = setUp(setUpServers(paths), openssl, toolchain, workspace, build)
await runInForeground('vitest', ['run', '--config', 'scripts/vitest/servers.config.mjs', ...args], env)
