import { type Address, formatAddress } from '#library/base/address.js'
import type { Observation } from '../cluster/observation.js'
import { failingOver, type Kind, kindOf } from '../cluster/standing.js'
import { commandOf, type Scope, type Values } from './command.js'
import { type Invocation, PLAIN } from './invocation.js'
import { reasonToWithhold } from './safety.js'

/**
 * `critical`: writing fails, or will with the next failure. `warning`: data or time will be lost one day. `note`: worth
 * knowing, and nothing is wrong. `suggestion`: an optional improvement.
 */
export type Severity = 'critical' | 'warning' | 'note' | 'suggestion'

/** One thing that can be wrong: what it means, what cures it, and how it is seen. */
export interface Check {
  /** Its stable name. */
  readonly code: string
  readonly severity: Severity
  /** The condition under which it is reported, for the documentation. */
  readonly trigger: string
  readonly means: string
  /** What to do, in words. */
  readonly cure: string
  /** The command for it. `{host}` and `{port}` are the server's, `{name}` is the master's name; a case can give more. */
  readonly command: string
  /** The command for servers of another kind, where that one does not help them. */
  readonly commandFor?: Readonly<Partial<Record<Kind, string>>>
  readonly scope?: Scope
  /** It is reported only if no other check has a critical finding. */
  readonly isFallback?: true
  /** Other advice for particular situations, which a case selects by key. */
  readonly variants?: Readonly<Record<string, Variant>>
  readonly find: (observation: Observation) => readonly Case[]
}

export interface Variant extends Pick<Check, 'means' | 'cure' | 'command' | 'scope'> {
  /** The situation, for the documentation. */
  readonly when: string
}

/** A server at which it was found, and what was seen there. */
export interface Case extends Address {
  /** A sentence with the facts. */
  readonly found: string
  /** For further places in the command. */
  readonly values?: Values
  readonly variant?: string
}

/** What `doctor` tells. */
export interface Finding extends Pick<Check, 'code' | 'severity' | 'means' | 'cure' | 'command'> {
  readonly at: string
  readonly found: string
}

const CHECK_AGAIN = 'switchmaster doctor'

/** Runs one check. */
export const apply = (check: Check, observation: Observation, invocation: Invocation = PLAIN): Finding[] =>
  check.find(observation).map(({ host, port, found, values = {}, variant }) => {
    const { code, severity } = check
    const server = { host, port }
    const advice = (variant === undefined ? undefined : check.variants?.[variant]) ?? check
    const template = check.commandFor?.[kindOf(observation, server)] ?? advice.command
    const reason = reasonToWithhold(template, server, observation)
    const fix = reason
      ? { cure: `The fix is withheld, because it could lose data. ${reason} Then check again:`, template: CHECK_AGAIN }
      : { cure: advice.cure, template, scope: advice.scope }
    const command = commandOf(fix.template, fix.scope, { server, values, observation, invocation })
    return { code, severity, at: formatAddress(server), found, means: advice.means, cure: fix.cure, command }
  })

/** Skips a check during a failover, because servers then disagree about the master even if nothing is wrong. */
export const outsideFailover =
  (find: Check['find']): Check['find'] =>
  (observation) =>
    failingOver(observation).length > 0 ? [] : find(observation)
