import manifest from '../package.json' with { type: 'json' }
import { readOptions, USAGE } from './release-check/options.mjs'
import { commandLine, runParts } from './release-check/run.mjs'
import { forwarded, runInForeground } from './run.mjs'

function optionsOrExit() {
  try {
    return readOptions(process.argv.slice(2))
  } catch (error) {
    console.error(error.message)
    process.exit(2)
  }
}

async function execute([script, ...args], onOutput) {
  await runInForeground('sh', ['-c', `${manifest.scripts[script]} "$@"`, script, ...args], process.env, onOutput)
  return process.exitCode === 0
}

const { help, list, seed, parts } = optionsOrExit()
if (help) console.log(USAGE)
else if (list) for (const { name, commands } of parts) console.log([name, ...commands.map(commandLine)].join('\n  '))
else {
  const interruption = new AbortController()
  for (const signal of forwarded) process.on(signal, () => interruption.abort())
  console.log(`Release check with --seed ${seed}`)
  const shell = { execute, print: console.log, now: () => performance.now(), signal: interruption.signal }
  process.exitCode = (await runParts(parts, shell)) ? 0 : 1
}
