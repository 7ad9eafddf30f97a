/** What a server says of itself or of another, under Redis' own names. */
export type Fields = Readonly<Record<string, string>>

/** The text of INFO. */
export const fieldsOfInfo = (text: unknown): Fields =>
  Object.fromEntries(
    String(text)
      .split(/\r?\n/)
      .flatMap((line) => {
        const colon = line.indexOf(':')
        return colon > 0 && !line.startsWith('#') ? [[line.slice(0, colon), line.slice(colon + 1)]] : []
      }),
  )

/** A number among them; `undefined` where there is none. */
export const numberIn = (fields: Fields, name: string): number | undefined => {
  const text = fields[name]
  const number = text === undefined || text === '' ? Number.NaN : Number(text)
  return Number.isFinite(number) ? number : undefined
}

/** The mode in INFO, such as `standalone` or `sentinel`. Valkey 8 renamed the field. */
export const modeOf = (info: Fields): string | undefined => info.server_mode ?? info.redis_mode
