import { writeFile } from 'node:fs/promises'
import type { LocalCluster } from '../clusters/local/cluster.js'

/** The user that the client under test logs in as: the harness and the servers have their own. */
export const USER = 'app'

/** How often the password can change: each of them is accepted beforehand, also by a node that is down meanwhile. */
const PASSWORDS = Array.from({ length: 8 }, (_, index) => `secret-${index}`)

/** The line of redis.conf that makes the user. */
export const USER_LINE: readonly [string, string] = [
  'user',
  `${USER} on ${PASSWORDS.map((password) => `>${password}`).join(' ')} ~* &* +@all`,
]

/** The password of the client under test, in a file as a Secret is mounted. */
export class Passwords {
  readonly file: string
  #current = 0

  constructor(file: string) {
    this.file = file
  }

  async write(): Promise<void> {
    await writeFile(this.file, PASSWORDS[this.#current] as string)
  }

  /** The next one from now on; the one before is refused by every server that runs. */
  async rotate(cluster: LocalCluster): Promise<void> {
    const former = PASSWORDS[this.#current]
    if (this.#current + 1 === PASSWORDS.length) return
    this.#current++
    await this.write()
    const running = cluster.nodes.filter(({ state }) => state === 'running')
    await Promise.allSettled(running.map((node) => cluster.command(node, 'ACL', 'SETUSER', USER, `<${former}`)))
  }
}
