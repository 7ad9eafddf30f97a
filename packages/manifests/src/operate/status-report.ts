/** What `switchmaster.sh status` printed in one pod, with full pod names, or why it could not be run there. */
export type Report = { readonly pod: string } & (
  | { readonly text: string; readonly succeeded: boolean }
  | { readonly failure: string }
)

const PROBLEM = /^PROBLEM: (.*)$/gm

/** Replaces the scripts' short pod names, such as `redis-1`, with the names that kubectl accepts. */
export const withFullNames = (text: string, prefix: string): string =>
  text.replace(/(?<![\w.-])(?:redis|sentinel)-\d+(?![\w-]|\.\w)/g, (name) => `${prefix}${name}`)

/** The master's pod in the line `master: redis-0 10.96.156.83:6379`, or undefined if no majority names a master. */
export const masterIn = (text: string): string | undefined => /^master: (\S+)/m.exec(text)?.[1]

/** A report without its problems, which are listed separately. */
export const factsIn = (text: string): string => text.replace(/^PROBLEM: .*\n?/gm, '').trimEnd()

/** What is wrong from one pod's point of view. The script decides that, in status.sh. */
export const problemsIn = (report: Report): string[] => {
  if ('failure' in report) return [report.failure]
  const { text, succeeded } = report
  const reported = [...text.matchAll(PROBLEM)].map(([, problem = '']) => problem)
  return reported.length > 0 || succeeded ? reported : [text.trim().split('\n').at(-1) || 'the status script failed']
}

/** Each problem once. Unless every pod has reported it, the pods that have are named in front of it. */
export const problemsOfAll = (reports: readonly Report[]): string[] => {
  const witnesses = new Map<string, string[]>()
  // A failure to run the script already names its pod.
  for (const report of reports)
    for (const problem of problemsIn(report))
      witnesses.set(problem, 'failure' in report ? [] : [...(witnesses.get(problem) ?? []), report.pod])
  return [...witnesses].map(([problem, pods]) =>
    pods.length === 0 || pods.length === reports.length ? problem : `${pods.join(', ')}: ${problem}`,
  )
}
