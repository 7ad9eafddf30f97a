import { spawnSync } from 'node:child_process'

/** What a checker says as JSON. It ends with an error where it has found something, which is no reason not to read it. */
const ask = (env, command, ...args) => {
  const { stdout, stderr, error } = spawnSync(command, args, { env, encoding: 'utf8', maxBuffer: 64 * 1024 * 1024 })
  try {
    return JSON.parse(stdout)
  } catch {
    throw error ?? new Error(`${command} did not print JSON. Output:\n${stdout}${stderr}`)
  }
}

const checkov = (file, env) =>
  ask(
    env,
    'checkov',
    '--file',
    file,
    '--framework',
    'kubernetes',
    '--skip-download',
    '--compact',
    '-o',
    'json',
  ).results.failed_checks.map(({ check_id }) => check_id)

/** Its best grade is 10. */
const kubeScore = (file, env) =>
  ask(env, 'kube-score', 'score', '--kubernetes-version', 'v1.30', '--output-format', 'json', file)
    .flatMap(({ checks }) => checks)
    .filter(({ skipped, grade }) => !skipped && grade < 10)
    .map(({ check }) => check.id)

/** The codes of all that others find fault with in a file of objects. */
export const findingsIn = (file, env) => [...checkov(file, env), ...kubeScore(file, env)]
