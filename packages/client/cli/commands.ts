/** What the help and the completion scripts say of an option. */
export interface OptionHelp {
  readonly multiple?: boolean
  /** The placeholder of its value. An option without one is a switch. */
  readonly value?: string
  readonly summary: string
}

/** Every option, apart from `--help` and `--version`. */
export const OPTIONS = {
  sentinels: { value: 'HOST:PORT,...', summary: 'sentinel addresses' },
  url: { value: 'URL', summary: 'a redis+sentinel:// URL' },
  service: { value: 'NAME', summary: "the sentinels' Kubernetes Service (NAME_SERVICE_HOST)" },
  name: { value: 'NAME', summary: 'the master name (default: mymaster)' },
  timeout: {
    value: 'TIME',
    summary: 'time limit, such as 500ms or 2m; milliseconds without a unit (default: 3s; switchover: 20s)',
  },
  json: { summary: 'print JSON' },
  check: {
    summary: 'exit with 1 without a sentinel majority, the quorum, a single writable master or a promotable replica',
  },
  ready: {
    summary: 'like --check, but every server must be up, with all data and complete files; for rolling restarts',
  },
  accept: {
    multiple: true,
    value: 'CODE,...',
    summary: 'do not fail for the warnings with these codes; can be repeated',
  },
  to: { value: 'HOST:PORT', summary: 'the replica to promote (default: the one Sentinel prefers)' },
  'dry-run': { summary: 'check the preconditions and change nothing' },
  'accept-data-loss': { summary: 'promote the best reachable node, and give up what it lacks' },
} as const

export type OptionName = keyof typeof OPTIONS

/** Those that every command has: where the sentinels are, and how long they are waited for. */
export const ADDRESS: readonly OptionName[] = ['sentinels', 'url', 'service', 'name', 'timeout']

/** What the help says of a command, and which options it has beside those that all have. */
interface CommandHelp {
  readonly summary: string
  readonly details: string
  readonly options: readonly OptionName[]
  /** What it wants beside options. */
  readonly operands?: string
}

export type CommandName =
  'master' | 'status' | 'doctor' | 'watch' | 'events' | 'switchover' | 'recover' | 'exec' | 'env' | 'completion'

/** Every command there is. */
export const COMMANDS: Readonly<Record<CommandName, CommandHelp>> = {
  master: {
    summary: 'print the address of the master as host:port',
    details: 'Queries all sentinels in parallel and prints the master from the configuration with the highest epoch.',
    options: ['json'],
  },
  status: {
    summary: 'show the current state of every data node and sentinel',
    details:
      'LAG is the number of bytes by which a replica trails the master. A server that does not reply within a ' +
      'third of --timeout is shown as down.',
    options: ['json', 'check', 'ready'],
  },
  doctor: {
    summary: 'predict the next failure, find problems, and print the commands that fix them',
    details:
      'Queries every sentinel and data node, and changes nothing. Exits with 1 if there is a critical finding or ' +
      'a warning that is not accepted. See docs/command-line.md for all checks.',
    options: ['json', 'accept'],
  },
  watch: {
    summary: 'show a live status view with events and latency to the master',
    details: 'Press Ctrl-C to stop. If the output is not a terminal, prints one line for each change.',
    options: [],
  },
  events: {
    summary: 'stream failover and topology events',
    details: 'Press Ctrl-C to stop. With --json, each line is one JSON object.',
    options: ['json'],
  },
  switchover: {
    summary: 'pause writes and promote a replica to master',
    details:
      'The master pauses writes until the replica has caught up. Requires the ACL permissions for a switchover ' +
      '(see docs/security.md). If a precondition fails, prints the reason and changes nothing.',
    options: ['to', 'dry-run', 'json'],
  },
  recover: {
    summary: 'end the wait for lost machines by promoting the best reachable node',
    details:
      'Shows what each reachable node has and which nodes are missing. Without --accept-data-loss, it changes ' +
      'nothing, and exits with 1 if there is no master. See "Two machines are lost" in docs/runbook.md.',
    options: ['accept-data-loss'],
  },
  exec: {
    summary: 'run a program, replacing {host}, {port} or {address} with the address of the master',
    details:
      'Example: switchmaster exec -- redis-cli -h {host} -p {port}. redis-cli receives the password from ' +
      'REDIS_PASSWORD. Exits with the exit code of the program.',
    operands: '-- PROGRAM [ARGS...]',
    options: [],
  },
  env: {
    summary: 'print the client settings in this environment and their sources',
    details: 'Opens no connections. Secrets are shown as ******.',
    options: ['json'],
  },
  completion: {
    summary: 'print a completion script for bash, zsh or fish',
    details:
      'For bash: source <(switchmaster completion bash). For zsh, after compinit: source <(switchmaster completion zsh). ' +
      'For fish: switchmaster completion fish | source.',
    operands: 'SHELL',
    options: [],
  },
}
