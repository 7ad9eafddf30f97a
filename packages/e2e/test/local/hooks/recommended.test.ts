import { spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { join } from 'node:path'
import { parseEnv } from 'node:util'
import { expect, onTestFinished, test } from 'vitest'
import { ROOT } from '../installed.js'

test('up --recommended runs servers in which doctor finds no setting to change', async () => {
  const up = spawn(process.execPath, [join(ROOT, 'packages/e2e/dist/cli/main.js'), 'up', '--recommended'])
  onTestFinished(() => void up.kill())
  const [[variables]] = await Promise.all([once(up.stdout, 'data'), once(up.stderr, 'data')])
  const doctor = [join(ROOT, 'packages/client/dist/cli/main.js'), 'doctor', '--json']
  const { stdout } = spawnSync(process.execPath, doctor, { env: parseEnv(String(variables)), encoding: 'utf8' })
  expect(JSON.parse(stdout).findings).toEqual([])
  up.kill('SIGINT')
  expect(await once(up, 'exit')).toEqual([0, null])
})
