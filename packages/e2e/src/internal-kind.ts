// This is the Kubernetes part of `internal.ts`. It is separate because the API client takes a second to load.
export { provideAgentImage } from './clusters/kind/agent/image.js'
export { openApi } from './clusters/kind/api.js'
export { outage } from './clusters/kind/faults/outage.js'
export { masterOnFifthPod, scaleTo, untilForgotten } from './clusters/kind/faults/scale-down.js'
export { closeKind, isThere, openKind } from './clusters/kind/lifecycle.js'
export { controlPlane, machineOf, masterOnWorker } from './clusters/kind/machines.js'
export { withProgress } from './clusters/kind/progress.js'
export { type KindSettings, resolveKindSettings } from './clusters/kind/settings.js'
export {
  type Deed,
  evidenceUnderWriters,
  masterDeleted,
  masterKilled,
  replacePod,
} from './clusters/kind/under-writers.js'
