import { createRequire } from 'node:module'
import type { Reading } from '../../../dist/base/reading.js'

/** The client's own record of whether this process has stalled. Node.js loads the client, so an import would get vitest's copy. */
export const { reading }: { reading: Reading } = createRequire(import.meta.url)('../../../dist/base/reading.js')
