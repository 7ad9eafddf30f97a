// The packed harness runs the server scripts without the manifests package, so it gets a copy of them.
import { copyScripts, PACKED_SCRIPTS, shippedScripts } from '../../packages/e2e/dist/clusters/local/server-scripts.js'

await copyScripts(shippedScripts(), PACKED_SCRIPTS)
