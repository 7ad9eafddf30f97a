import type { ImageParts } from '../kustomize/images.js'
import type { Json, JsonObject } from '../kustomize/json.js'
import { DIGEST, QUANTITY } from '../options/checks.js'
import { SUBDOMAIN } from '../options/kubernetes-names.js'

/** A value of the chart. */
export interface ChartValue {
  /** For example `replica.replicaCount`. */
  readonly path: string
  /** The comment in values.yaml and the description in the schema. */
  readonly description: string
  /** The places in the manifests that it fills. The content of the first place is its default. */
  readonly at?: readonly string[]
  /** The default if the manifests have none. */
  readonly initially?: Json
  /** JSON Schema keywords beyond the type of the default. */
  readonly allows?: JsonObject
  /** A pattern for its text, and the advice for a mismatch. A schema error would show only the pattern. */
  readonly form?: { readonly pattern: string; readonly otherwise: string }
  /** Whether its strings may be Helm templates. */
  readonly templated?: true
  /** Whether it is a map of labels or annotations, whose values Kubernetes accepts only as strings. */
  readonly map?: 'labels' | 'annotations'
}

type Form = NonNullable<ChartValue['form']>

/** The name of a Secret, ConfigMap or ServiceAccount, or nothing. */
export const OBJECT_NAME: Form = {
  pattern: `^$|${SUBDOMAIN.source}`,
  otherwise: 'use lower-case letters, digits, dashes and dots',
}

/** The size of a volume. The schema lets a number pass so that the clearer message of the form is shown. */
export const SIZE: Pick<ChartValue, 'allows' | 'form'> = {
  allows: { type: ['string', 'number'] },
  form: { pattern: QUANTITY.source, otherwise: 'write a quantity with its unit, like 10Gi' },
}

/** Returns the values that choose an image. */
export const imageValues = (group: string, image: ImageParts, description: string): ChartValue[] => [
  { path: `${group}.registry`, description: "The image's registry. Empty means Docker Hub.", initially: '' },
  { path: `${group}.repository`, description, initially: image.name, allows: { minLength: 1 } },
  {
    path: `${group}.tag`,
    description: 'A tag with a version, so that all pods run the same one. Quote it.',
    initially: image.tag,
    form: {
      pattern: '^$|[0-9]',
      otherwise: 'pods could run different versions under this tag; use one with a version, like 8.0',
    },
  },
  {
    path: `${group}.digest`,
    description: 'Pins the image by digest (sha256:...).',
    initially: '',
    form: { pattern: `^$|${DIGEST.source}`, otherwise: 'write sha256: and 64 hexadecimal digits' },
  },
  {
    path: `${group}.pullPolicy`,
    description: 'Always, IfNotPresent or Never.',
    initially: 'IfNotPresent',
    allows: { enum: ['Always', 'IfNotPresent', 'Never'] },
  },
  {
    path: `${group}.pullSecrets`,
    description: 'Pull secrets in addition to global.imagePullSecrets.',
    initially: [],
    allows: { items: { type: ['object', 'string'], required: ['name'] } },
    templated: true,
  },
]
