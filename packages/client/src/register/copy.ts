import type { Members, RedisClass } from '../ioredis/foreign-commands.js'

export type { Members, RedisClass }

/** One installed copy of ioredis. An application often has several. */
export interface Copy {
  /** The package's name and version, for messages. */
  readonly title: string
  readonly folder: string
  /** The major version of ioredis whose API it has. */
  readonly major: 5 | 6
  /** Whether it is another copy than the one that this package builds on. */
  readonly isForeign: boolean
  /** The copy's own class, which makes its clients without sentinels. */
  readonly Original: RedisClass
  /** Loads a file of the copy by its path in `built`. */
  load(path: string): Members
}

/** The major version of ioredis whose API a package has, if it can be replaced. iovalkey is a fork of ioredis 5. */
export const majorOf = (name: string, version: string): Copy['major'] | undefined => {
  const major = Number.parseInt(version, 10)
  if (name === 'iovalkey') return major === 0 ? 5 : undefined
  return major === 5 || major === 6 ? major : undefined
}
