import { expect, it } from 'vitest'
import type { Kind } from '../../../src/cli/cluster/kind.js'
import type { Check, Severity } from '../../../src/cli/doctor/check.js'
import { CHECKS } from '../../../src/cli/doctor/checks.js'
import { wrapped } from '../../../src/cli/wrap.js'

const COLUMNS = 120

const INTRODUCTION = `# What \`switchmaster doctor\` finds

\`doctor\` queries every sentinel and every data node that a sentinel reports, and changes nothing. Each finding has a code,
the server, what was observed, the consequence, and a command that fixes or investigates it. \`--json\` prints the same for
scripts. The exit code is 1 if there is a critical finding or a warning, otherwise 0.

Run it as an administrator. With an application's user it finds less, and reports that
([switchover-lacks-rights](#switchover-lacks-rights)). To test replication, it authenticates to the other data nodes with
each node's \`masteruser\` and \`masterauth\`; a rejected attempt appears in their \`ACL LOG\`.

## The printed commands

The commands are quoted for a POSIX shell, and work on Redis 6.2 or later and on Valkey. \`doctor\` fills in everything that
is in \`{braces}\` below. Words in capitals, such as \`ITS-REAL-HOST\` or \`PASSWORD-OF-replicator\`, are values that it cannot
know or must not print. To make a fix permanent, also write the setting into \`redis.conf\`, or call \`CONFIG REWRITE\`.

\`redis-cli\` gets the user, the TLS files and the address translation that \`doctor\` used. A password is never printed: the
command refers to its variable or file, as in \`REDISCLI_AUTH="$REDIS_PASSWORD" redis-cli\`, so paste it into a shell with
the same environment. The last line of the output lists anything that you have to add: a password from a URL, a certificate
that is not in a file, or an administrator's credentials.
`

const HEADINGS: Readonly<Record<Severity, string>> = {
  critical: 'Critical: writing fails, or will with the next failure',
  warning: 'Warnings: data or time will be lost one day',
  note: 'Notes: nothing is wrong',
}

const shell = (command: string): string => `\`\`\`sh\n${command}\n\`\`\`\n`

const KINDS: Readonly<Record<Kind, string>> = { master: 'the master', replica: 'a replica', sentinel: 'a sentinel' }

const SCOPES = {
  'every node': 'The command is printed for every data node.\n',
  'every sentinel': 'A command with `{sentinel_host}` is repeated for every sentinel, with `sleep 30` in between.\n',
}

const section = ({ code, trigger, means, cure, command, commandFor = {}, variants = {}, scope }: Check): string =>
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
    ...(scope ? [SCOPES[scope]] : []),
  ].join('\n')

const page = (): string =>
  [
    INTRODUCTION,
    ...Object.entries(HEADINGS).flatMap(([severity, heading]) => [
      `## ${heading}\n`,
      ...CHECKS.filter((check) => check.severity === severity).map(section),
    ]),
  ].join('\n')

it('docs/doctor.md is what the code says; vitest --update writes it', async () => {
  await expect(page()).toMatchFileSnapshot('../../../docs/doctor.md')
})
