export const REFUSED_SILENTLY = 'set() resolved with false'

/** Makes a Keyv reject a write that has failed. Keyv only resolves with `false`, which cache-manager ignores. */
export const rejectingRefusals = (keyv) => {
  const set = keyv.set.bind(keyv)
  keyv.set = async (...args) => {
    if ((await set(...args)) === false) throw new Error(REFUSED_SILENTLY)
    return true
  }
  return keyv
}

/** Values that are set, each under a key of its own. One is there when it is read again. */
export const values = (cache, prefix) => {
  const asked = []
  const read = (id) => cache.get(`${prefix}:${id}`)
  return {
    work: (id) => {
      asked.push(id)
      return cache.set(`${prefix}:${id}`, id)
    },
    found: async () => (await Promise.all(asked.map(read))).filter((id) => id !== undefined),
  }
}
