// This is the Kubernetes part of `internal.ts`. It is separate because the API client takes a second to load.
export { provideAgentImage } from './drivers/kind/agent/image.js'
export { openApi } from './drivers/kind/api.js'
export { closeKind, isThere, openKind } from './drivers/kind/lifecycle.js'
export { controlPlane, machineOf, masterOnWorker } from './drivers/kind/machines.js'
export { outage } from './drivers/kind/outage.js'
export { withProgress } from './drivers/kind/progress.js'
export { masterOnFifthPod, scaleTo, untilForgotten } from './drivers/kind/scale-down.js'
export { type KindSettings, resolveKindSettings } from './drivers/kind/settings.js'
export {
  type Deed,
  evidenceUnderWriters,
  masterDeleted,
  masterKilled,
  replacePod,
} from './drivers/kind/under-writers.js'
