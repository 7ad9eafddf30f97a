import { expect, it } from 'vitest'
import { hasClients } from '../../../src/switchover/disconnect.js'

const listOf = (...names: string[]) => names.map((name, id) => `id=${id} fd=8 name=${name} age=1 flags=N\n`).join('')

it("waits for an application's connections to leave the old master, not for its own or the sentinels'", () => {
  const staying = ['switchmaster-switchover', 'sentinel-1a2b3c4d-cmd', 'sentinel-5e6f7a8b-cmd']
  expect(hasClients(listOf(...staying))).toBe(false)
  expect(hasClients(listOf(...staying, ''))).toBe(true)
  expect(hasClients(listOf(...staying, 'sentinel-dashboard'))).toBe(true)
})
