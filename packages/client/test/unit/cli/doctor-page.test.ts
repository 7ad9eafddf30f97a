import { expect, it } from 'vitest'
import type { Kind } from '../../../src/cli/cluster/standing.js'
import type { Check, Severity } from '../../../src/cli/doctor/check.js'
import { CHECKS, SUGGESTIONS } from '../../../src/cli/doctor/checks.js'
import { wrapped } from '../../../src/cli/wrap.js'

const COLUMNS = 120

const INTRODUCTION = `# Doctor

\`switchmaster doctor\` tells you what happens at your next failure, and prints a fix for each problem that it finds. It
exits with 1 if there is a critical finding or a warning. It changes nothing, and writes no data.

\`\`\`console
$ SWITCHMASTER_DURABLE=true switchmaster doctor
At the next failure, for durable writes (replicas: 1):
  Loss of master 10.0.0.1:6379, or host 10.0.0.1:
    10.0.0.2:6379 or 10.0.0.3:6379 is promoted. Writes pause for about
    3.5 s, and for 20 s more if the first election fails. Possible loss: none.
  Loss of any other server or host:
    Writes continue, and none is lost.
  Crash and restart of master 10.0.0.1:6379:
    10.0.0.2:6379 or 10.0.0.3:6379 is promoted. Writes pause for about
    1 s, and for 20 s more if the first election fails. Possible loss: none.
  Crash and restart of any other data node:
    Writes continue, and none is lost.

Not checked:
  ...

No problems found: checked 3 sentinels and 3 data nodes.
\`\`\`

Run it from your application's network, as an administrator. It then compares the settings and ACL users of all nodes.
With your application's user, it checks that this user can connect and write on every node, and lists the checks that
it lacks the [permissions](acl.md#status-and-doctor) for under "Not checked". If that leaves the outcome of a failure
open, it warns of [outcome-unknown](#outcome-unknown).

The most severe findings come first, each behind its cause. In an outage, a server that is down therefore precedes what
follows from it.

## Durable applications

\`doctor\` reads \`durable\`, \`resend\` and \`marker\` from the URL and the \`SWITCHMASTER_*\` variables, as a client with
\`optionsFromEnv()\` does. It cannot see your code, so repeat there what the code sets.
For a [durable](durable-writes.md) application, it checks that:

- Enough replicas confirm writes, now and after each failure.
- The promoted replica has every confirmed write.
- No restart or eviction undoes a write.
- The user may keep the marker key.

## The prediction

\`doctor\` works out what remains after the loss of each data node, each sentinel and each host:

1. Whether a sentinel still gets its quorum and a majority of the votes.
2. Which replica it promotes. If several have the best \`replica-priority\`, each of them is checked.
3. Whether that replica accepts writes: with enough replicas for its \`min-replicas-to-write\` and for \`durable\`, with the
   master's users, and with enough memory and a working disk.

The downtime is \`down-after\` plus a second for the election. \`min-replicas-to-write\` or \`durable\` adds another second,
unless every sentinel that could lead has the [failover hook](../../../docs/server-scripts.md). An election that fails is
repeated after twice the \`failover-timeout\`. A sentinel whose machine stalls for 2 s enters TILT mode, which can add 30 s.

Without the hook, Sentinel repoints \`parallel-syncs\` replicas at a time, and each further turn that writes need adds a
second. A replica that cannot follow may keep the others waiting: for 10 s if it is silent, and for \`failover-timeout\` plus
10 s if its login or its disk fails. \`doctor\` reports that time separately.

Servers with the same address count as one host. In Kubernetes, in containers and on loopback, the addresses do not show
the machines. \`doctor\` then assumes that the master can fail together with any one sentinel, and it is up to you to keep
the data nodes apart, and the sentinels too.

## Restarts

\`doctor\` also predicts what happens if a data node crashes and is started again at once. A restart that takes longer
than \`down-after\`, such as a reboot, counts as a loss until the node is back.

| Node | Result | Possible loss |
|---|---|---|
| A replica | Writes continue, or pause if they need this replica | None |
| A master with the [supervisor](../../../docs/server-scripts.md#the-supervisor), or in the manifests' pods | A failover without \`down-after\`. If none is possible, the master returns as below: after about 15 s if a replica runs, and after a minute without a majority of the sentinels | As in any failover |
| Another master, with \`appendfsync always\` | It stays the master, and the replicas copy its data | None |
| With any other append-only file | The same | Up to 2 s of writes, also durable ones |
| With only snapshots | The same | Every write since the last snapshot |
| Without persistence | The same | All data |

If writes need a replica that has to resync, the predicted pause includes \`repl-diskless-sync-delay\`, which is 5 s by
default since Redis 7.0. The time to load and copy the data comes on top.

The tests compare the outcome, the pause and the lost writes with real losses and restarts in 100 generated layouts, with and without
\`durable\` and the supervisor. Those layouts have no hook.

## What it does not check

"Not checked" lists what an unreachable server or a missing permission has hidden, and what no server shows. For example,
\`doctor\` sees the running settings, but not whether \`redis.conf\` has them. It recognizes the hook by its file name, and
the supervisor by the prefix \`/././\` of \`config_file\` in \`INFO\`, but does not test that they work. Rehearse a failover and
a restart as well.

## In CI

Accept a warning that you have decided to live with by its code, so that the job fails only for new ones. Critical
findings cannot be accepted. A suggestion never fails the job, and accepting it hides it.

\`\`\`sh
switchmaster doctor --accept no-persistence,min-replicas-missing
\`\`\`

\`--json\` prints one object with five lists:

| List | Fields |
|---|---|
| \`findings\` | \`code\`, \`severity\`, \`at\`, \`found\`, \`means\`, \`cure\`, \`command\`, and \`accepted\` if you have accepted it |
| \`failures\` | \`kind\` (\`node\`, \`sentinel\` or \`host\`), \`name\`, \`servers\`, \`isAssumed\` for an assumed host, \`outcome\`, \`reasons\`, \`candidates\`, \`loss\`, \`lossKind\`, and \`downtimeMs\`, \`retryMs\` (added by a failed election), \`detectionMs\` (added by a late supervisor) and \`stallMs\` (added by a stuck replica or a client's backoff) where they apply |
| \`restarts\` | The same as for \`failures\` |
| \`unchecked\` | \`check\`, \`reason\` |
| \`suggestions\` | The same as for \`findings\` |

An \`outcome\` is \`unaffected\`, \`failover\`, \`down\`, \`at-risk\` if it depends on which sentinel leads or which replica wins,
or \`unknown\` if it depends on something that \`doctor\` cannot see. A restart can also have \`resumes\`: writes pause, and
the master stays. \`lossKind\` is a stable name for the text in \`loss\`: \`none\`, \`unreplicated\`, \`outranked\`, \`unlinked\`,
\`unsynced\`, \`snapshot\`, \`disk\` or \`all\`.

## What it sends

To test writes, \`doctor\` queues a \`SET\` inside \`MULTI\` and discards it. The key is in the URL's database, and begins
with its \`keyPrefix\` and \`switchmaster:doctor:\`. It tests the marker's commands in the same way.
To test replication, it authenticates to the other data nodes with each
node's \`masteruser\` and \`masterauth\`. Attempts that are denied appear in the nodes' \`ACL LOG\`.

## The fixes

The printed commands work in a POSIX shell, on Redis 6.2 or later and on Valkey. \`doctor\` fills in the \`{braces}\` and adds
its own user, TLS files and address translation. You replace placeholders such as \`ITS-REAL-HOST\`, and add anything that
the last output line lists. Passwords appear only as references to their variable or file, so use the same environment.
A fix for several servers is printed once for each, with \`sleep 30\` between sentinel resets.
To make a fix permanent, edit \`redis.conf\` or call \`CONFIG REWRITE\`.
`

const HEADINGS: Readonly<Record<Severity, string>> = {
  critical: 'Critical: writes fail now or at the next fault',
  warning: 'Warnings: risk of data loss or downtime',
  note: 'Notes',
  suggestion: 'Suggestions',
}

const shell = (command: string): string => `\`\`\`sh\n${command}\n\`\`\`\n`

const KINDS: Readonly<Record<Kind, string>> = { master: 'the master', replica: 'a replica', sentinel: 'a sentinel' }

const section = ({ code, trigger, means, cure, command, commandFor = {}, variants = {} }: Check): string =>
  [
    `### ${code}\n`,
    `${wrapped(`**Trigger:** ${trigger}`, COLUMNS)}\n`,
    `${wrapped(means, COLUMNS)}\n`,
    `${wrapped(cure, COLUMNS)}\n`,
    shell(command),
    ...Object.entries(commandFor).map(([kind, other]) => `For ${KINDS[kind as Kind]}:\n\n${shell(other)}`),
    ...Object.values(variants).map(
      (one) => `${wrapped(`**${one.when}.** ${one.cure}`, COLUMNS)}\n\n${shell(one.command)}`,
    ),
  ].join('\n')

const checksOf = (severity: string): Check[] =>
  [...CHECKS, ...SUGGESTIONS].filter((check) => check.severity === severity)

/** Alphabetical, because a reader arrives with a code from the output. */
const index = ([severity, heading]: [string, string]): string => {
  const links = checksOf(severity).map(({ code }) => `[${code}](#${code})`)
  return `**${heading}**\n\n${wrapped(links.sort().join(', '), COLUMNS)}\n`
}

const page = (): string =>
  [
    INTRODUCTION,
    '## Index\n',
    ...Object.entries(HEADINGS).map(index),
    ...Object.entries(HEADINGS).flatMap(([severity, heading]) => [
      `## ${heading}\n`,
      ...checksOf(severity).map(section),
    ]),
  ].join('\n')

it('docs/doctor.md is what the code says; vitest --update writes it', async () => {
  await expect(page()).toMatchFileSnapshot('../../../docs/doctor.md')
})
