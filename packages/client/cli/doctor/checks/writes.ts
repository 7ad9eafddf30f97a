import { masterNode, possibleMasters } from '../../cluster/standing.js'
import { type Check, outsideFailover } from '../check.js'

export const writesRefused: Check = {
  code: 'writes-refused',
  trigger: 'The master refuses to queue a write, for example with `NOREPLICAS` or `OOM`, or does not reply to one.',
  severity: 'critical',
  means: 'Writes fail now.',
  cure: 'Reconnect the replicas, free memory, or end the pause. Show the state:',
  command: 'redis-cli -h {host} -p {port} INFO',
  variants: {
    loading: {
      when: 'If the master is loading its data',
      means: 'Commands wait or fail until the master has loaded its data.',
      cure: 'Let it finish, because a restart begins the load again. Show its progress:',
      command: 'switchmaster status',
    },
  },
  find: outsideFailover((observation) => {
    const master = masterNode(observation)
    const write = master?.examined.probe?.write
    // `disk-fails` explains MISCONF.
    if (master === undefined || write?.type !== 'refused' || write.reason.startsWith('MISCONF')) return []
    const variant = write.reason.startsWith('LOADING') && { variant: 'loading' }
    return [{ host: master.host, port: master.port, found: `The master refuses writes: ${write.reason}`, ...variant }]
  }),
}

export const databaseRefused: Check = {
  code: 'database-refused',
  trigger: 'The master or a promotable replica refuses to select the database in the URL.',
  severity: 'critical',
  means: 'While this node is the master, commands fail or go to database 0.',
  cure: 'Correct the URL, let the user select the database, or raise databases in redis.conf. Show their number:',
  command: 'redis-cli -h {host} -p {port} CONFIG GET databases',
  find: (observation) =>
    possibleMasters(observation).flatMap(({ host, port, word }) => {
      const database = word.examined?.probe?.database
      return database ? [{ host, port, found: `The node refuses SELECT ${database.index}: ${database.reason}` }] : []
    }),
}

export const userCannotWrite: Check = {
  code: 'user-cannot-write',
  trigger: 'The user of `doctor` may call `GET` on the master, but not `SET`.',
  severity: 'warning',
  means: 'An application with this user cannot write.',
  cure: 'Grant the permission, or accept this warning for a read-only user:',
  command: 'redis-cli -h {host} -p {port} ACL SETUSER {user} +@write',
  scope: 'every node',
  find: (observation) => {
    const master = masterNode(observation)
    const probe = master?.examined.probe
    if (master === undefined || !probe?.mayRead || probe.write.type !== 'denied') return []
    return [{ host: master.host, port: master.port, found: 'The user may read, but may not call SET.' }]
  },
}
