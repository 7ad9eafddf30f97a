/**
 * Lets a reader go away early, as `head` does: what is printed then is for nobody, and no fault of the program. Whatever
 * else keeps the output from being written, a full disk above all, is told, and the exit code is 1. `end` is called in
 * both cases.
 */
export const guardOutput = (program: string, end: () => void): void => {
  process.stdout.on('error', (error: NodeJS.ErrnoException) => {
    if (error.code !== 'EPIPE' && error.code !== 'ERR_STREAM_DESTROYED' && process.exitCode !== 1) {
      process.exitCode = 1
      process.stderr.write(`${program}: the output cannot be written (${error.message})\n`)
    }
    end()
  })
  // There is nobody left to tell.
  process.stderr.on('error', () => {})
}
