import { type ChartValue, OBJECT_NAME } from './chart-value.js'

const PASSWORD = { pattern: '^[ -~]{0,512}$', otherwise: 'use up to 512 printable ASCII characters' }
const KEY_FORM = { pattern: '^[-._a-zA-Z0-9]*$', otherwise: 'use letters, digits, dashes, dots and underscores' }

/** The values for passwords and TLS. */
export const SECRETS: readonly ChartValue[] = [
  {
    path: 'auth.enabled',
    description:
      'Requires passwords, from auth.existingSecret or auth.password. If false, any pod that reaches Redis has full access.',
    initially: true,
  },
  { path: 'auth.password', description: 'The Redis password.', initially: '', form: PASSWORD },
  {
    path: 'auth.sentinelPassword',
    description: 'The Sentinel password. Empty means the Redis password.',
    initially: '',
    form: PASSWORD,
  },
  {
    path: 'auth.existingSecret',
    description: 'An existing Secret that holds the passwords.',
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
