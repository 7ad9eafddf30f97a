/**
 * Why a server has not executed a command.
 *
 * - `moved`: the node does not serve as the master. The command is retried on the next connection.
 * - `not-now`: the master has too few replicas. The command is retried when they are back.
 */
export type Refusal = 'moved' | 'not-now'

/** A demoted master sends this to a blocked client and then closes the connection without reading on. */
const DEMOTED = /^UNBLOCKED force unblock from blocking operation, instance state changed \(\w+ -> replica\?\)$/

/** The exact messages of Redis 6.2 to 8 and of Valkey 8 and 9. */
const MESSAGES: ReadonlyArray<readonly [RegExp, Refusal]> = [
  [/^READONLY You can't write against a read only replica\.$/, 'moved'],
  [/^READONLY Can not run script with write flag on readonly replica$/, 'moved'],
  [/^MASTERDOWN Link with \w+ is down,? (?:and )?replica-serve-stale-data is set to 'no'/, 'moved'],
  [/^LOADING \w+ is loading the dataset in memory$/, 'moved'],
  [DEMOTED, 'moved'],
  [/^NOREPLICAS Not enough good replicas to write\.$/, 'not-now'],
]

/** Redis 6.2 puts the place in the script before the message; later versions and Valkey put it behind. */
const SCRIPT_PREFIX = /^(?:ERR Error running script \(call to f_\w+\): )?(?:@user_script: ?\d+: )+-/
const SCRIPT_SUFFIX = / script: (?:\S+, )?on @\w+:\d+\.$/

const textOf = ({ message }: Error): string => message.trimEnd().replace(SCRIPT_PREFIX, '').replace(SCRIPT_SUFFIX, '')

/** `undefined` for every other error. A script can return the same text, so the node must confirm a script's refusal. */
export const refusalOf = (error: Error): Refusal | undefined => {
  const text = textOf(error)
  return MESSAGES.find(([pattern]) => pattern.test(text))?.[1]
}

export const isRefusal = (reply: unknown): reply is Error => reply instanceof Error && refusalOf(reply) !== undefined

/** The line at which a refusal has ended a script. A refusal that a script has caught and returned has none. */
export const failedLineOf = ({ message }: Error): number | undefined => {
  const [, first, last] =
    /^ERR Error running script \S+ to \S+ @user_script:(\d+):|on @user_script:(\d+)\.\s*$/.exec(message) ?? []
  return Number(first ?? last) || undefined
}

/** Whether a call of Redis has ended a script, and not the script itself. The server refuses only a script's first write. */
export const isRaisedByServer = (error: Error, source: string | undefined): boolean => {
  const line = source?.split('\n')[(failedLineOf(error) ?? 0) - 1]
  return line !== undefined && /call\b/.test(line) && !/\b(?:error|assert)\b/.test(line)
}

/** Whether the server gives this refusal only to a script that it has not started. */
export const precedesScripts = ({ message }: Error): boolean =>
  /^(?:MASTERDOWN|LOADING|READONLY Can not run script)/.test(message) && !SCRIPT_SUFFIX.test(message.trimEnd())

export const endsConnection = ({ message }: Error): boolean => DEMOTED.test(message)

const ABORTED_BECAUSE = /^EXECABORT Transaction discarded because of: /

/** The reason in an EXECABORT with which the server refuses EXEC itself; any other error as it is. */
export const causeOf = (error: Error): Error =>
  ABORTED_BECAUSE.test(error.message) ? new Error(error.message.replace(ABORTED_BECAUSE, '')) : error

/** These refusals reach the caller without a retry. NOPERM for a channel is the application's own error. */
const NOT_RETRIED = /^(?:OOM command not allowed|MISCONF |BUSY \w+ is busy|NOAUTH |NOPERM .* to run the )/

/** Whether a text has the error for a key outside the user's ACL patterns. Either the key or the patterns can be wrong. */
export const deniesKey = (text: string): boolean => /\bNOPERM .* to access .*\bkeys?\b/.test(text)

/** Whether a text has a refusal that does not depend on the user or the connection. */
export const isServerWide = (text: string): boolean => /\b(?:OOM|MISCONF|BUSY) /.test(text)

/** The first sentence of an error that is due to the server's state; `undefined` if the command itself is at fault. */
export const describeRefusal = (error: Error): string | undefined => {
  if ('code' in error && error.code === 'MARKER_NOT_PERMITTED') return textOf(error.cause as Error)
  const cause = causeOf(error)
  const text = textOf(cause)
  return NOT_RETRIED.test(text) || deniesKey(text) || refusalOf(cause) ? text.split('. ', 1)[0] : undefined
}
