import { mkdtemp, readFile, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { HistoryFile } from '../../../src/recording/history-file.js'

it('a schedule that is played again in the same folder has a history of its own', async () => {
  const folder = await mkdtemp(join(tmpdir(), 'switchmaster-history-'))
  const path = join(folder, 'history.jsonl')
  for (const at of [1, 2]) {
    const history = new HistoryFile(path)
    history.write({ kind: 'stall', from: 0, at })
    history.close()
  }
  expect(await readFile(path, 'utf8')).toBe('{"kind":"stall","from":0,"at":2}\n')
  await rm(folder, { recursive: true })
})
