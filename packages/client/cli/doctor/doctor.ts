import { translator } from '#library/sentinels/nat.js'
import { entries, gather } from '../cluster/gather.js'
import { keyspaceOf } from '../cluster/probe.js'
import { type Flags, Misuse, unknown } from '../flags.js'
import { sentinelsOf, writeOptionsOf } from '../settings.js'
import { limitFor } from '../status/status.js'
import type { ExitCode, Surroundings } from '../surroundings.js'
import { CHECKS, SUGGESTIONS } from './checks.js'
import { diagnose, problemsIn } from './diagnosis.js'
import { examineNode, examinePeers } from './examine.js'
import { findHoldingLists } from './holding-lists.js'
import { invocationOf, loginHint } from './invocation.js'
import { OF_SENTINELS } from './permissions.js'
import { diagnosisAsJson, diagnosisAsText } from './text.js'

/** A misspelled code would accept nothing, and a critical finding must always fail. */
const checkAccepted = (code: string): void => {
  const known = [...CHECKS, ...SUGGESTIONS]
  const severity = known.find((check) => check.code === code)?.severity
  if (severity === undefined)
    throw new Misuse(
      unknown(
        'warning',
        code,
        known.map((check) => check.code),
      ),
    )
  if (severity === 'critical') throw new Misuse(`Expected a warning after --accept, but '${code}' is critical.`)
}

/** `switchmaster doctor` */
export const doctor = async (flags: Flags, surroundings: Surroundings): Promise<ExitCode> => {
  for (const code of flags.accept) checkAccepted(code)
  const resolved = sentinelsOf(flags, surroundings, writeOptionsOf(surroundings))
  const secrets = resolved.readSecrets()
  const limitMs = limitFor(flags)
  const translate = translator(resolved.ioredis.natMap)
  const { once, failover: lease } = resolved
  const gathered = await gather({
    resolved,
    limitMs,
    ask: (node, entry) => examineNode(node, entry, keyspaceOf(resolved), once),
    tries: OF_SENTINELS,
  })
  const [seen, entry] = [{ ...gathered, once, lease }, entries(secrets, { translate, limitMs })]
  const [examined, holdingLists] = await Promise.all([examinePeers(seen, entry), findHoldingLists(seen, entry.node)])
  const observation = { ...examined, holdingLists }
  const invocation = invocationOf(
    { flags, secrets, provenance: resolved.provenance, observation, translate },
    surroundings,
  )
  const diagnosis = diagnose(observation, invocation, flags.accept)
  const { columns = Number.POSITIVE_INFINITY } = surroundings
  const problems = problemsIn(diagnosis)
  const hint = loginHint(
    diagnosis.findings.filter(({ accepted }) => !accepted),
    invocation,
  )
  surroundings.stdout(flags.json ? diagnosisAsJson(diagnosis) : diagnosisAsText(diagnosis, columns, hint))
  return problems.length > 0 ? 1 : 0
}
