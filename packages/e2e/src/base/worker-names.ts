/** The workers of a plan that names none. */
export const DEFAULT_WORKERS = [
  'set',
  'incr',
  'own-writes',
  'forgotten',
  'burst',
  'pipeline',
  'multi',
  'watch',
  'script',
  'durable',
  'queues',
  'streams',
  'messages',
] as const

export type WorkerName = (typeof DEFAULT_WORKERS)[number] | 'arrivals' | 'pcall' | 'reader'

export const WORKER_NAMES: readonly WorkerName[] = [...DEFAULT_WORKERS, 'arrivals', 'pcall', 'reader']
