/** What a server has used, or uses per service and second. */
export interface Usage {
  readonly cpuMs: number
  readonly bytesSent: number
  readonly commands: number
}

/** The replies to `INFO stats` and `INFO cpu`, and when they arrived. */
export interface Reading {
  readonly replies: readonly string[]
  readonly at: number
}

export const readUsage = async (server: { info(section: string): Promise<string> }): Promise<Reading> => ({
  replies: await Promise.all([server.info('stats'), server.info('cpu')]),
  at: performance.now(),
})

const totalsOf = ({ replies }: Reading): Usage => {
  const field = (name: string): number => Number(new RegExp(`^${name}:(\\S+)`, 'm').exec(replies.join('\n'))?.[1])
  return {
    cpuMs: (field('used_cpu_sys') + field('used_cpu_user')) * 1000,
    bytesSent: field('total_net_output_bytes'),
    commands: field('total_commands_processed'),
  }
}

/** The commands of the first reading are deducted. */
export const commandsBetween = (before: Reading, after: Reading): number =>
  totalsOf(after).commands - totalsOf(before).commands - before.replies.length

/** The usage per service and second. The commands and replies of the first reading are deducted. */
export const usageBetween = (before: Reading, after: Reading, services: number): Usage => {
  const [from, to] = [totalsOf(before), totalsOf(after)]
  const serviceSeconds = (services * (after.at - before.at)) / 1000
  return {
    cpuMs: (to.cpuMs - from.cpuMs) / serviceSeconds,
    bytesSent: (to.bytesSent - from.bytesSent - before.replies.join('').length) / serviceSeconds,
    commands: commandsBetween(before, after) / serviceSeconds,
  }
}
