import fastify from 'fastify'

/** Requests that write. */
export const start = async ({ library: { default: redisPlugin }, connect, options, prefix }) => {
  const app = fastify()
  await app.register(redisPlugin, options ?? { client: connect() })
  app.get('/:id', ({ params }) => app.redis.rpush(prefix, params.id))
  await app.ready()
  return {
    work: async (id) => {
      const { statusCode, body } = await app.inject(`/${id}`)
      if (statusCode !== 200) throw new Error(body)
    },
    found: async () => (await app.redis.lrange(prefix, 0, -1)).map(Number),
  }
}
