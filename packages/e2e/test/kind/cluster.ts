import { openKind } from '../../src/clusters/kind/lifecycle.js'
import { printed } from '../../src/clusters/kind/progress.js'
import { resolveKindSettings } from '../../src/clusters/kind/settings.js'

// Before each file of tests: the first one makes the cluster, the others find it.
await openKind(resolveKindSettings(process.env), printed)
