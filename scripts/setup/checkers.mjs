import { existsSync } from 'node:fs'
import { delimiter, join } from 'node:path'
import { root } from './paths.mjs'
import { findOnPath, runQuietly, SetupError, say } from './shell.mjs'

const MODULES = [
  'github.com/yannh/kubeconform/cmd/kubeconform@v0.8.0',
  'github.com/zegl/kube-score/cmd/kube-score@v1.20.0',
]
const CHECKOV = 'checkov==3.2.489'

/** A folder for each version, so that another one is installed where this file names another one. */
const folderOf = (versioned) => join(root, '.toolchain/checkers', versioned)

/** Puts the checkers on PATH, installed for this workspace alone where they are not there yet. */
export const setUpCheckers = (env) => {
  for (const command of ['go', 'python3'])
    if (!findOnPath(command, env.PATH))
      throw new SetupError(`${command} is not on PATH. Install it: it is needed to install the checkers.`)
  const bins = MODULES.map((module) => {
    const versioned = module.slice(module.lastIndexOf('/') + 1)
    const bin = folderOf(versioned)
    if (!existsSync(join(bin, versioned.split('@', 1)[0]))) {
      say(`installing ${module} into .toolchain/`)
      runQuietly('go', ['install', module], { env: { ...env, GOBIN: bin, CGO_ENABLED: '0' } })
    }
    return bin
  })
  const python = folderOf(CHECKOV)
  if (!existsSync(join(python, 'bin/checkov'))) {
    say(`installing ${CHECKOV} into .toolchain/`)
    runQuietly('python3', ['-m', 'venv', python], { env })
    runQuietly(join(python, 'bin/pip'), ['install', '--quiet', CHECKOV], { env })
  }
  return { ...env, PATH: [...bins, join(python, 'bin'), env.PATH].join(delimiter) }
}
