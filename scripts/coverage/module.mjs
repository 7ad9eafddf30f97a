import v8 from '@vitest/coverage-v8'

/** vitest's v8 coverage with another provider. Workers evaluate this file repeatedly, so the state has to stay in `v8`. */
export default {
  startCoverage: (options) => v8.startCoverage(options),
  takeCoverage: (options) => v8.takeCoverage(options),
  stopCoverage: (options) => v8.stopCoverage(options),
  getProvider: async () => new (await import('./provider.mjs')).Provider(),
}
