import type { LocalCluster } from '../clusters/local/cluster.js'
import type { LocalNode } from '../clusters/local/server-process.js'
import type { FinalContents } from './format.js'

/** Elements that are asked for at once: a long list takes more than the harness waits for an answer. */
const PAGE = 10_000

const readList = async (cluster: LocalCluster, node: LocalNode, key: string): Promise<readonly string[]> => {
  const elements: string[] = []
  while (true) {
    const page = (await cluster.command(node, 'LRANGE', key, elements.length, elements.length + PAGE - 1)) as string[]
    elements.push(...page)
    if (page.length < PAGE) return elements
  }
}

const readStream = async (cluster: LocalCluster, node: LocalNode, key: string): Promise<readonly string[]> => {
  const values: string[] = []
  let after = '-'
  while (true) {
    const page = (await cluster.command(node, 'XRANGE', key, after, '+', 'COUNT', PAGE)) as [string, string[]][]
    values.push(...page.map(([, fields]) => fields[1] ?? ''))
    const last = page.at(-1)
    if (last === undefined || page.length < PAGE) return values
    after = `(${last[0]}`
  }
}

const keysOf = async (cluster: LocalCluster, node: LocalNode, type: string): Promise<readonly string[]> => {
  const keys = new Set<string>()
  let cursor = '0'
  do {
    const command = ['SCAN', cursor, 'COUNT', PAGE, 'TYPE', type] as const
    const [next, page] = (await cluster.command(node, ...command)) as [string, string[]]
    for (const key of page) keys.add(key)
    cursor = next
  } while (cursor !== '0')
  return [...keys]
}

/** Everything that the master of a healed cluster holds in one database, apart from the keys that match `skip`. */
export const readContents = async (
  cluster: LocalCluster,
  { db = 0, skip }: { readonly db?: number; readonly skip?: RegExp } = {},
): Promise<FinalContents> => {
  const master = await cluster.findMaster()
  await cluster.command(master, 'SELECT', db)
  const wanted = async (type: string): Promise<readonly string[]> =>
    (await keysOf(cluster, master, type)).filter((key) => !skip?.test(key))
  const contents: Record<string, string | readonly string[]> = {}
  const strings = await wanted('string')
  for (let from = 0; from < strings.length; from += PAGE) {
    const page = strings.slice(from, from + PAGE)
    const values = (await cluster.command(master, 'MGET', ...page)) as string[]
    for (const [index, key] of page.entries()) contents[key] = values[index] ?? ''
  }
  for (const key of await wanted('list')) contents[key] = await readList(cluster, master, key)
  for (const key of await wanted('stream')) contents[key] = await readStream(cluster, master, key)
  return { master: master.name, contents }
}
