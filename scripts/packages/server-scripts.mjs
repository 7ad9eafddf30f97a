// The packed harness runs the server scripts without the manifests package, so it gets a copy of them and of their settings.
import { copyFile } from 'node:fs/promises'
import { join } from 'node:path'
import {
  copyScripts,
  PACKED_SCRIPTS,
  shippedConfFile,
  shippedScripts,
} from '../../packages/e2e/dist/clusters/local/server-scripts.js'

await copyScripts(shippedScripts(), PACKED_SCRIPTS)
for (const name of ['redis.conf', 'sentinel.conf']) await copyFile(shippedConfFile(name), join(PACKED_SCRIPTS, name))
