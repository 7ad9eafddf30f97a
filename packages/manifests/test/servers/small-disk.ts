import { execFileSync, spawnSync } from 'node:child_process'
import { cpSync, mkdtempSync, rmSync, statSync, truncateSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect } from 'vitest'
import { CleanupShell } from '../../../e2e/src/processes/cleanup-shell.js'

const BYTES = 4 * 2 ** 20
const MOUNT = ['-t', 'tmpfs', '-o', `size=${BYTES}`, 'tmpfs']

export const canMount = (): boolean => {
  const folder = mkdtempSync(join(tmpdir(), 'switchmaster-disk-'))
  const works = spawnSync('mount', [...MOUNT, folder]).status === 0 && spawnSync('umount', [folder]).status === 0
  rmSync(folder, { recursive: true })
  return works
}

/** A file system of 4 MiB, which takes over the files of a folder that no server uses. */
export class SmallDisk implements AsyncDisposable {
  readonly folder: string
  readonly #filler: string
  readonly #cleanup: CleanupShell

  constructor(folder: string) {
    this.folder = folder
    this.#filler = join(folder, 'filler')
    this.#cleanup = new CleanupShell(
      'read -r _; umount -l "$1"; rmdir "$1"',
      ['switchmaster-unmount', folder],
      'ignore',
    )
    const copy = mkdtempSync(join(tmpdir(), 'switchmaster-disk-'))
    cpSync(folder, copy, { recursive: true, preserveTimestamps: true })
    execFileSync('mount', [...MOUNT, folder])
    cpSync(copy, folder, { recursive: true, preserveTimestamps: true })
    rmSync(copy, { recursive: true })
  }

  fill(spareBytes = 0): void {
    expect(() => writeFileSync(this.#filler, Buffer.alloc(BYTES), { flag: 'a' })).toThrow('ENOSPC')
    this.free(spareBytes)
  }

  free(bytes: number): void {
    truncateSync(this.#filler, statSync(this.#filler).size - bytes)
  }

  makeRoom(): void {
    rmSync(this.#filler)
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.#cleanup.close()
  }
}
