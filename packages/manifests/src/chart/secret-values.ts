import { type ChartValue, OBJECT_NAME } from './chart-value.js'

const PASSWORD = { pattern: '^[ -~]{0,512}$', otherwise: 'use up to 512 printable ASCII characters' }
const KEY_FORM = { pattern: '^[-._a-zA-Z0-9]*$', otherwise: 'use letters, digits, dashes, dots and underscores' }
const TEXT = { type: ['string', 'null'] }

/** The values for passwords and TLS. */
export const SECRETS: readonly ChartValue[] = [
  {
    path: 'auth.enabled',
    description:
      'Requires passwords, from auth.existingSecret or auth.password. If false, any pod that reaches Redis has full access.',
    initially: true,
  },
  {
    path: 'auth.sentinel',
    description:
      'If false, the sentinels have no password, which joining a cluster may need. An existing Secret then has an empty sentinel-password.',
    initially: true,
  },
  {
    path: 'auth.password',
    description:
      "The administrator's password for Redis. Make it long and random, because the applications' passwords are derived from it.",
    initially: '',
    form: PASSWORD,
  },
  {
    path: 'auth.sentinelPassword',
    description: "The administrator's password for the sentinels. Empty means auth.password.",
    initially: '',
    form: PASSWORD,
  },
  {
    path: 'auth.existingSecret',
    description:
      'An existing Secret with the keys password and sentinel-password for the administrators, and program-password and listener-password for applications.',
    initially: '',
    form: OBJECT_NAME,
    templated: true,
  },
  {
    path: 'auth.existingSecretPasswordKey',
    description:
      "The key of the Redis password in that Secret. Empty means password; bitnami's chart uses redis-password.",
    initially: '',
    form: KEY_FORM,
    templated: true,
  },
  {
    path: 'auth.existingSecretSentinelPasswordKey',
    description:
      'The key of the Sentinel password. Empty means auth.existingSecretPasswordKey if that is set, else sentinel-password.',
    initially: '',
    form: KEY_FORM,
    templated: true,
  },
  {
    path: 'auth.users',
    description:
      'Further ACL users, or more rules for shipped ones, as in billing: { redis: "~billing:*", sentinel: "" }. The password is in the key NAME-password of auth.existingSecret, or else in the field password.',
    initially: {},
    allows: {
      additionalProperties: {
        type: ['object', 'null'],
        properties: { redis: TEXT, sentinel: TEXT, password: TEXT },
        additionalProperties: false,
      },
    },
  },
  {
    path: 'tls.enabled',
    description: 'Uses TLS for all connections. Clients need only the CA certificate.',
    initially: false,
  },
  {
    path: 'tls.existingSecret',
    description: 'The Secret with the certificate, as cert-manager writes it.',
    initially: 'redis-tls',
    form: OBJECT_NAME,
    templated: true,
  },
  {
    path: 'tls.certFilename',
    description: 'The key of the certificate in that Secret. Empty means tls.crt.',
    initially: '',
    form: KEY_FORM,
  },
  {
    path: 'tls.certKeyFilename',
    description: 'The key of the private key. Empty means tls.key.',
    initially: '',
    form: KEY_FORM,
  },
  {
    path: 'tls.certCAFilename',
    description: 'The key of the CA certificate. Empty means ca.crt.',
    initially: '',
    form: KEY_FORM,
  },
]
