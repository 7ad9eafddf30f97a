import { ManifestsError } from '../errors.js'

/** Follows the name of a feature that is outside the subset in ARCHITECTURE.md. */
export const UNSUPPORTED =
  'is not supported by the built-in kustomize. Use kubectl kustomize with a kustomization of your own instead.'

/** The error for a kustomization that is invalid or uses an unsupported feature. */
export const invalid = (where: string, what: string): ManifestsError =>
  new ManifestsError('KUSTOMIZATION_INVALID', `${where}: ${what}`)
