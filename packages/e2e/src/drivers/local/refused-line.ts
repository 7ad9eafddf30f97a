/**
 * What a server wrote that does not take its configuration, as a sentence: an option that came with a later version, for
 * one. `undefined` where it ended for another reason.
 */
export const refusedLine = (output: string): string | undefined => {
  const [, server, line, why] = /FATAL CONFIG FILE ERROR \((.+?)\).*?>>> '([^\n]*)'\n([^\n]*)/s.exec(output) ?? []
  return line === undefined
    ? undefined
    : `${server} rejects '${line}': ${why}. Check that this version supports the directive`
}
