/** What a server reports about itself or another server, under Redis' own field names. */
export type Fields = Readonly<Record<string, string>>

/** The `name:value` lines of a reply to INFO, in order. A name can repeat, as `module` does. An error reply has none. */
export const infoEntries = (reply: unknown): Array<[name: string, value: string]> => {
  const entries: Array<[string, string]> = []
  if (typeof reply !== 'string') return entries
  for (const line of reply.split(/\r?\n/)) {
    const colon = line.indexOf(':')
    if (colon > 0 && !line.startsWith('#')) entries.push([line.slice(0, colon), line.slice(colon + 1)])
  }
  return entries
}

/** Reads a reply to INFO. */
export const parseInfo = (reply: unknown): Fields => Object.fromEntries(infoEntries(reply))

/** The value of a numeric field; `undefined` if the field is missing or is not a number. */
export const numberIn = (fields: Fields, name: string): number | undefined => {
  const number = Number(fields[name] || Number.NaN)
  return Number.isFinite(number) ? number : undefined
}

/** The number of keys in all databases. */
export const keysIn = (info: Fields): number => [...keysByDatabase(info).values()].reduce((sum, keys) => sum + keys, 0)

/** The number of keys in each database that has any. */
export const keysByDatabase = (info: Fields): Map<number, number> =>
  new Map(
    Object.entries(info)
      .filter(([name]) => /^db\d+$/.test(name))
      .map(([name, text]) => [Number(name.slice(2)), Number(/^keys=(\d+)/.exec(text)?.[1] ?? 0)]),
  )
