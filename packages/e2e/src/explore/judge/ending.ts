import type { Rule } from './played.js'

/** After `close()` nothing is left open, and the process ends by itself. */
export const ending: Rule = ({ reports, evidence }) => {
  const closed = reports.find((report) => report.kind === 'closed')
  const exit = evidence.find((line) => line.kind === 'client-exit')
  if (closed === undefined || exit === undefined) return ['the client was never closed']
  return [
    ...closed.resources.map((name) => `left open by close(): ${name}`),
    ...closed.listeners.map((name) => `listener not removed by close(): ${name}`),
    ...(exit.by === 'player' ? ['the process did not exit after close()'] : []),
    ...(exit.by === 'itself' && exit.code !== 0 ? [`the process exited with code ${exit.code}`] : []),
  ]
}
