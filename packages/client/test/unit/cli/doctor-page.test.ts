import { expect, it } from 'vitest'
import type { Kind } from '../../../src/cli/cluster/standing.js'
import type { Check, Severity } from '../../../src/cli/doctor/check.js'
import { CHECKS } from '../../../src/cli/doctor/checks.js'
import { wrapped } from '../../../src/cli/wrap.js'

const COLUMNS = 120

const INTRODUCTION = `# Doctor checks

\`switchmaster doctor\` queries every sentinel and data node, and changes nothing. It exits with 1 if there is a critical
finding or a warning. Run it as an administrator, or it skips checks. To test replication, it authenticates to the other
data nodes with each node's \`masteruser\` and \`masterauth\`; rejected attempts appear in their \`ACL LOG\`.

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

const checksOf = (severity: string): Check[] => CHECKS.filter((check) => check.severity === severity)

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
