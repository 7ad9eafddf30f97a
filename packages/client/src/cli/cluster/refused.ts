type Commands = ReadonlyArray<readonly string[]>

export const isForbidden = (reply: unknown): reply is Error =>
  reply instanceof Error && reply.message.startsWith('NOPERM')

const isWord = (word: string): boolean => /^[A-Z-]+$/.test(word) && word !== 'NO'

/** A command and its subcommand, without the arguments. */
export const nameOf = (command: readonly string[]): string => command.slice(0, 2).filter(isWord).join(' ')

/** The commands that were sent and denied by the ACL. */
export const refusedOf = (commands: Commands, replies: readonly unknown[]): string[] =>
  commands.filter((_, index) => isForbidden(replies[index])).map(nameOf)
