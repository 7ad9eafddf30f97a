import type { FieldEvidence, Round } from '../record.js'
import { baseline } from './baseline.js'
import { blocked } from './blocked.js'
import { durable } from './durable.js'
import { quiet } from './quiet.js'
import { resources } from './resources.js'
import { responsive } from './responsive.js'
import { resyncs } from './resyncs.js'
import { served } from './served.js'

const CHECKS = { quiet, blocked, resources, responsive, baseline, served, durable, resyncs }

/** The violations of one round, each with the name of its check in front. */
export const checkRound = (evidence: FieldEvidence, round: Round): readonly string[] =>
  Object.entries(CHECKS).flatMap(([name, check]) => check(evidence, round).map((line) => `${name}: ${line}`))
