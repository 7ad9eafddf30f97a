/** Up to this rate, the commands that fill the cache cost a server less than 1 % of its time. */
const FREE_EVICTIONS_PER_SECOND = 1000

/** FNV-1a. */
const hashOf = (key: string): number => {
  let hash = 0x811c9dc5
  for (let index = 0; index < key.length; index++) hash = Math.imul(hash ^ key.charCodeAt(index), 0x01000193)
  return hash >>> 0
}

/**
 * Decides whether a new key is stored. Storing a reply costs the server three times as much as the read alone, so a cache
 * that evicts quickly takes a key only if it has missed before. Most keys of a long tail are not read again in time.
 */
export class Admission {
  #secondEnd = 0
  #evictionsBefore = 0
  /** The hashes of recent misses. Each replaces the one in its place. */
  #missed: Uint32Array | undefined

  /** `evictions` is their total so far, and `size` the number of keys in the cache. */
  admits(key: string, now: number, evictions: number, size: number): boolean {
    if (now >= this.#secondEnd) {
      this.#secondEnd = now + 1000
      this.#evictionsBefore = evictions
    }
    if (evictions - this.#evictionsBefore < FREE_EVICTIONS_PER_SECOND) return true
    // An odd length lets every bit of the hash count.
    this.#missed ??= new Uint32Array(size | 1)
    const hash = hashOf(key)
    const place = hash % this.#missed.length
    const hasMissed = this.#missed[place] === hash
    this.#missed[place] = hash
    return hasMissed
  }
}
