// The same on Kubernetes. It loads the client of its API, which takes a second.

export { provideAgentImage } from '../../e2e/dist/drivers/kind/agent/image.js'
export { openApi } from '../../e2e/dist/drivers/kind/api.js'
export { closeKind, isThere, openKind } from '../../e2e/dist/drivers/kind/lifecycle.js'
export { controlPlane, machineOf, masterOnWorker } from '../../e2e/dist/drivers/kind/machines.js'
export { outage } from '../../e2e/dist/drivers/kind/outage.js'
export { withProgress } from '../../e2e/dist/drivers/kind/progress.js'
export { masterOnFifthPod, scaleTo, untilForgotten } from '../../e2e/dist/drivers/kind/scale-down.js'
export { type KindSettings, resolveKindSettings } from '../../e2e/dist/drivers/kind/settings.js'
export {
  type Deed,
  evidenceUnderWriters,
  masterDeleted,
  masterKilled,
  replacePod,
} from '../../e2e/dist/drivers/kind/under-writers.js'
