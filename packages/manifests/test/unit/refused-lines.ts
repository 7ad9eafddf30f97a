/** Lines of redis.conf that render(), the chart and the pods must all refuse. Redis or Valkey accepts each spelling. */
export const REFUSED_LINES: readonly string[] = [
  'min-replicas-max-lag 0',
  'min-slaves-max-lag 0',
  'MIN-Slaves-Max-Lag "0"',
  " \t'min-replicas-max-lag'\t'0' ",
  'min-replicas-"max-lag" 0',
  'min-replicas-max-lag 0\r',
  '\fmin-replicas-max-lag \v0',
  'min-replicas-max-lag "\\x30"',
  '"\\x6din-replicas-max-lag" 0',
  'masteruser bob',
  'primaryuser bob',
  'slave-read-only NO\r',
  'replica-read-only "\\x6eo"',
  'slaveof "10.0.0.1 6379"',
  'rename-command "\\CONFIG" ""',
  'user "\\default" on nopass',
  'bind "127.0.0.1 -::1"',
  'bind -127.0.0.1',
  'bind ""',
]

/** Similar lines that all three must accept. */
export const ALLOWED_LINES: readonly string[] = [
  'min-replicas-max-lag 10',
  'min-slaves-to-write 2',
  '# min-replicas-max-lag 0',
  '#C:\\redis',
  'bind * -::*',
  'bind 0.0.0.0',
  'save ""',
  'proc-title-template "a\\x20b"',
  'user bob on ">pass\\x21" ~* +@all',
  'rename-command FLUSHALL ""',
]
