/** The first version that writes data in a format (RDB version): `704` is 7.4. */
export interface DataFormat {
  readonly server: 'redis' | 'valkey'
  readonly since: number
  readonly format: number
}

/** As `RDB_VERSION` has it in the source of each. The later one of a server wins. */
export const DATA_FORMATS: readonly DataFormat[] = [
  { server: 'redis', since: 0, format: 9 },
  { server: 'redis', since: 700, format: 10 },
  { server: 'redis', since: 702, format: 11 },
  { server: 'redis', since: 704, format: 12 },
  { server: 'redis', since: 806, format: 13 },
  { server: 'redis', since: 808, format: 14 },
  { server: 'valkey', since: 0, format: 11 },
  { server: 'valkey', since: 900, format: 80 },
  { server: 'valkey', since: 902, format: 81 },
  { server: 'valkey', since: 1000, format: 82 },
]

/** Valkey reads its own formats from here on, and of Redis' only those up to `LAST_SHARED`. */
export const FIRST_OF_VALKEY = 80
export const LAST_SHARED = 11

/** Where the name of an image tells its server and version. */
const VERSION_IN_IMAGE: RegExp = /(?:^|\/)(redis|valkey):([0-9]+)(?:\.([0-9]+))?/

/** The format of an image, where its name tells. `minor` is for tags that leave it open, like `redis:8`. */
const formatOf = (image: string, minor: number): number | undefined => {
  const [, server, major, ownMinor = minor] = VERSION_IN_IMAGE.exec(image) ?? []
  const version = Number(major) * 100 + Number(ownMinor)
  return DATA_FORMATS.findLast((known) => known.server === server && known.since <= version)?.format
}

/** Whether a server of the second image is known to be unable to read what one of the first has written. */
export const losesData = (before = '', after = ''): boolean => {
  const written = formatOf(before, 0)
  const read = formatOf(after, 99)
  if (written === undefined || read === undefined) return false
  return written > read || (read >= FIRST_OF_VALKEY && written > LAST_SHARED && written < FIRST_OF_VALKEY)
}
