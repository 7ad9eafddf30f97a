import { createServer } from 'node:http'

/**
 * Tells the kubelet how the last look went. `/ready`: it found everything as it has to be, or made it so. Every other path: there was
 * one within `limitMs`, with whatever result.
 */
export function serveHealth(port, limitMs, now = Date.now) {
  let last = { at: now(), well: false }
  const server = createServer(({ url }, response) => {
    const good = now() - last.at <= limitMs && (last.well || url !== '/ready')
    response.writeHead(good ? 200 : 503).end()
  })
  // It must not keep a program running that has been told to end.
  server.listen(port).unref()
  return { server, looked: (well) => (last = { at: now(), well }) }
}
