import { join } from 'node:path'
import { installLine, packAll } from './packages/pack.mjs'
import { build, setUp, toolchain, workspace } from './setup/index.mjs'
import { root } from './setup/paths.mjs'

if (process.argv.length > 2) {
  console.error(
    `npm run pack takes no arguments, but got '${process.argv.slice(2).join(' ')}'. It writes to tarballs/.`,
  )
  process.exit(1)
}

setUp(toolchain, workspace, build, (env) => {
  const line = installLine(packAll(join(root, 'tarballs'), env))
  console.log(`Install the tarballs in your project with this line, or with \`pnpm add\` or \`yarn add\`:\n\n${line}`)
  return env
})
