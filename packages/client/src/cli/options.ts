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
  sentinels: { type: 'string', value: 'HOST:PORT,...', summary: 'ask these sentinels' },
  url: { type: 'string', value: 'URL', summary: 'ask those of a redis+sentinel:// URL' },
  service: { type: 'string', value: 'NAME', summary: 'ask those of a Kubernetes Service (NAME_SERVICE_HOST)' },
  name: { type: 'string', value: 'NAME', summary: 'the name of the master (default: mymaster)' },
  timeout: { type: 'string', value: 'TIME', summary: 'how long it may take: 500ms, 2m (default: 3s; switchover: 20s)' },
  json: { type: 'boolean', summary: 'print JSON' },
  check: {
    type: 'boolean',
    summary: 'exit with 1 where a majority, the quorum, the master or the last promotable replica is missing',
  },
  to: { type: 'string', value: 'HOST:PORT', summary: 'the replica that is to become master (default: the best one)' },
  'dry-run': { type: 'boolean', summary: 'say whether it can be done, and change nothing' },
  help: { type: 'boolean', short: 'h', summary: 'print this' },
  version: { type: 'boolean', short: 'v', summary: 'print the version' },
} as const

export type OptionName = keyof typeof OPTIONS

/** Those that every command has: where the sentinels are, and how long they are waited for. */
export const ADDRESS: readonly OptionName[] = ['sentinels', 'url', 'service', 'name', 'timeout']

export const ALWAYS: readonly OptionName[] = ['help', 'version']
