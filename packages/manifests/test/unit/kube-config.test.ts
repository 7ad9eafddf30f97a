import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { delimiter, join } from 'node:path'
import { afterEach, expect, onTestFinished, test, vi } from 'vitest'
import { loadKubeConfig } from '../../src/cli/kube-config.js'

afterEach(() => vi.unstubAllEnvs())

test('where there is no kubeconfig, that is what the error says', async () => {
  const home = mkdtempSync(join(tmpdir(), 'switchmaster-home-'))
  vi.stubEnv('HOME', home)
  vi.stubEnv('KUBECONFIG', '')
  try {
    await expect(loadKubeConfig(undefined, undefined)).rejects.toThrow(/^There is no kubeconfig: .*--kubeconfig\.$/)
  } finally {
    rmSync(home, { recursive: true, force: true })
  }
})

const fileWith = (text: string, encoding: BufferEncoding): string => {
  const folder = mkdtempSync(join(tmpdir(), 'kubeconfig-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  writeFileSync(join(folder, 'config'), text, encoding)
  return join(folder, 'config')
}

test('the files of KUBECONFIG may have byte order marks', async () => {
  const files = ['a', 'b'].map((name) =>
    fileWith(`\uFEFFapiVersion: v1\r\ncontexts:\r\n- { name: ${name}, context: { cluster: c } }\r\n`),
  )
  vi.stubEnv('KUBECONFIG', files.join(delimiter))
  const kubeConfig = await loadKubeConfig(undefined, undefined)
  expect(kubeConfig.getContexts().map(({ name }) => name)).toEqual(['a', 'b'])
  await expect(loadKubeConfig(fileWith('\uFEFFapiVersion: v1', 'utf16le'), undefined)).rejects.toThrow(
    'save it as UTF-8',
  )
})

test('a syntax error does not show the credentials around it', async () => {
  const loading = loadKubeConfig(fileWith('token: hunter2\n  broken: [\n', 'utf8'), undefined)
  await expect(loading).rejects.toThrow('The kubeconfig cannot be read')
  await expect(loading).rejects.not.toThrow('hunter2')
})
