/** One option of the command line: what `parseArgs` has to know, and what the help says. */
export interface Option {
  readonly type: 'string' | 'boolean'
  readonly short?: string
  /** What stands for its value in the help. */
  readonly value?: string
  readonly summary: string
}

/** Every option there is. */
export const OPTIONS = {
  sentinels: { type: 'string', value: 'HOST:PORT,...', summary: 'sentinel addresses' },
  url: { type: 'string', value: 'URL', summary: 'a redis+sentinel:// URL' },
  service: { type: 'string', value: 'NAME', summary: "the sentinels' Kubernetes Service (NAME_SERVICE_HOST)" },
  name: { type: 'string', value: 'NAME', summary: 'the master name (default: mymaster)' },
  timeout: { type: 'string', value: 'TIME', summary: 'time limit, such as 500ms or 2m (default: 3s; switchover: 20s)' },
  json: { type: 'boolean', summary: 'print JSON' },
  check: {
    type: 'boolean',
    summary: 'exit with 1 without a sentinel majority, the quorum, the master or a promotable replica',
  },
  to: { type: 'string', value: 'HOST:PORT', summary: 'the replica to promote (default: the one Sentinel prefers)' },
  'dry-run': { type: 'boolean', summary: 'check the preconditions and change nothing' },
  help: { type: 'boolean', short: 'h', summary: 'print this help' },
  version: { type: 'boolean', short: 'v', summary: 'print the version' },
} as const

export type OptionName = keyof typeof OPTIONS

/** Those that every command has: where the sentinels are, and how long they are waited for. */
export const ADDRESS: readonly OptionName[] = ['sentinels', 'url', 'service', 'name', 'timeout']

export const ALWAYS: readonly OptionName[] = ['help', 'version']
