import type { NodeSample } from '../../src/clusters/sample.js'

/** What a data node said of itself at a moment. */
export const sample = (node: string, at: number, role: NodeSample['role'] = 'master'): NodeSample => ({
  kind: 'sample',
  askedAt: at - 1,
  at,
  node,
  runId: node,
  role,
  replid: 'a',
  replid2: '',
  secondOffset: -1,
  offset: at,
})
