import { atMost, type Check, type Evidence } from './evidence.js'

/** Connections that a client has opened during a run and not closed: as many as it has more of in the end. */
export const connectionsLeft = ({ connections }: Evidence, max: number): Check =>
  atMost('leaked-connections', connections === undefined ? 0 : Math.max(0, connections.after - connections.before), max)
