type Commands = ReadonlyArray<readonly string[]>

/** What a client asks a data node for. */
export const CLIENT: Commands = [['ROLE'], ['INFO', 'server'], ['COMMAND']]

/**
 * What a client and a switchover want of a sentinel beside what is asked here anyway. No master has an empty name, so the
 * failover is refused in any case, and how tells whether the user may ask for one. After SUBSCRIBE nothing else is answered.
 */
export const OF_SENTINELS: Commands = [['PING'], ['SENTINEL', 'FAILOVER', ''], ['SUBSCRIBE', '+switch-master']]

/** What a sentinel tells a data node, in sentinel.c. */
export const SENTINEL: Commands = [
  ['PING'],
  ['INFO'],
  ['PUBLISH', '__sentinel__:hello', ''],
  ['SUBSCRIBE', '__sentinel__:hello'],
  ['MULTI'],
  ['EXEC'],
  ['SLAVEOF', 'NO', 'ONE'],
  ['CONFIG', 'REWRITE'],
  ['CLIENT', 'KILL', 'TYPE', 'normal'],
  ['SCRIPT', 'KILL'],
]

/** What a switchover tells the nodes. */
export const SWITCHOVER: Commands = [
  ['CLIENT', 'PAUSE', '1', 'WRITE'],
  ['CLIENT', 'KILL', 'TYPE', 'normal'],
  ['CONFIG', 'SET', 'replica-priority', '100'],
  ['CONFIG', 'REWRITE'],
  ['REPLICAOF', 'NO', 'ONE'],
]

/** What a sentinel sends to its peers to agree that the master is down and to elect a leader. */
export const ELECTION: Commands = [['PING'], ['SENTINEL', 'IS-MASTER-DOWN-BY-ADDR', '127.0.0.1', '6379', '0', '*']]

/** The users of the sentinels' connections, from CLIENT LIST: those for commands are called `sentinel-<id>-cmd`. */
export const sentinelUsersIn = (clients: string): string[] => [
  ...new Set([...clients.matchAll(/ name=sentinel-\w+-cmd .* user=(\S+)/g)].map(([, user = '']) => user)),
]
