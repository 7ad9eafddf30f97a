import { translator } from '../../sentinels/nat.js'
import { entries, gather } from '../cluster/gather.js'
import type { Flags } from '../flags.js'
import { sentinelsOf } from '../settings.js'
import { limitFor } from '../status/status.js'
import type { ExitCode, Surroundings } from '../surroundings.js'
import { apply } from './check.js'
import { CHECKS } from './checks.js'
import { examineNode, examinePeers } from './examine.js'
import { invocationOf, loginHint } from './invocation.js'
import { OF_SENTINELS } from './permissions.js'
import { findingsAsJson, findingsAsText } from './text.js'

/** `switchmaster doctor` */
export const doctor = async (flags: Flags, surroundings: Surroundings): Promise<ExitCode> => {
  const resolved = sentinelsOf(flags, surroundings)
  const secrets = resolved.readSecrets()
  const limitMs = limitFor(flags)
  const translate = translator(resolved.ioredis.natMap)
  const observation = await examinePeers(
    await gather({ resolved, limitMs, ask: examineNode, tries: OF_SENTINELS }),
    entries(secrets, { translate, limitMs }),
  )
  const invocation = invocationOf(
    { flags, secrets, provenance: resolved.provenance, observation, translate },
    surroundings,
  )
  const findings = CHECKS.flatMap((check) => apply(check, observation, invocation))
  const { columns = Number.POSITIVE_INFINITY } = surroundings
  const hint = loginHint(findings, invocation)
  surroundings.stdout(flags.json ? findingsAsJson(findings) : findingsAsText(findings, observation, columns, hint))
  return findings.some(({ severity }) => severity !== 'note') ? 1 : 0
}
