import type { Observation } from '../cluster/observation.js'
import { apply, type Finding } from './check.js'
import { CHECKS, SUGGESTIONS } from './checks.js'
import type { Invocation } from './invocation.js'
import { causesFirst } from './order.js'
import { type Prediction, predict } from './prediction/predict.js'
import { predictRestarts } from './prediction/restart.js'
import { type Unchecked, uncheckedIn } from './unchecked.js'

/** All that `doctor` reports. */
export interface Diagnosis {
  readonly observation: Observation
  readonly findings: ReadonlyArray<Finding & { readonly accepted?: true }>
  /** They are apart from the findings, because a script may expect a healthy cluster to have no finding. */
  readonly suggestions: readonly Finding[]
  readonly predictions: readonly Prediction[]
  readonly restarts: readonly Prediction[]
  readonly unchecked: readonly Unchecked[]
}

const isCritical = ({ severity }: Finding): boolean => severity === 'critical'

/** `accepted` has the codes of the warnings that do not count as problems, and of the suggestions to leave out. */
export const diagnose = (
  observation: Observation,
  invocation?: Invocation,
  accepted: readonly string[] = [],
): Diagnosis => {
  const findingsOf = (isFallback: boolean): Finding[] =>
    CHECKS.filter((check) => (check.isFallback ?? false) === isFallback).flatMap((check) =>
      apply(check, observation, invocation),
    )
  const specific = findingsOf(false)
  const findings = causesFirst(specific.some(isCritical) ? specific : [...findingsOf(true), ...specific])
  const suggested = findings.some(isCritical) ? [] : SUGGESTIONS.filter(({ code }) => !accepted.includes(code))
  const predictions = predict(observation)
  return {
    observation,
    findings: findings.map((finding) => (accepted.includes(finding.code) ? { ...finding, accepted: true } : finding)),
    suggestions: suggested.flatMap((check) => apply(check, observation, invocation)),
    predictions,
    restarts: predictRestarts(observation),
    unchecked: uncheckedIn(observation, predictions),
  }
}

/** The codes of the findings that make `doctor` fail. */
export const problemsIn = ({ findings }: Diagnosis): string[] => [
  ...new Set(findings.filter(({ severity, accepted }) => severity !== 'note' && !accepted).map(({ code }) => code)),
]
