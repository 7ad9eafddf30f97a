import { fileURLToPath } from 'node:url'

/** What `switchmaster-manifests` and `kubectl switchmaster` run. */
export const LOADER: string = fileURLToPath(new URL('../../../dist/cli/main.js', import.meta.url))
