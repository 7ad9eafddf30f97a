import 'reflect-metadata'
import { Inject, Module } from '@nestjs/common'
import { NestFactory } from '@nestjs/core'

/** An application with a client as a provider, and jobs. What a processor has stored by that client is there. */
export const start = async ({ library, connect, options, prefix, lockDuration }) => {
  const { BullModule, getQueueToken, Processor, WorkerHost } = library
  const ran = []
  class Runner extends WorkerHost {
    constructor(redis) {
      super()
      this.redis = redis
    }
    process = ({ data }) => {
      ran.push(data.id)
      return this.redis.set(`${prefix}:ran:${data.id}`, data.id)
    }
  }
  Inject('redis')(Runner, undefined, 0)
  Processor('jobs', { concurrency: 4, lockDuration, stalledInterval: 1000 })(Runner)
  class App {}
  Module({
    imports: [
      BullModule.forRoot({ connection: options ?? connect({ maxRetriesPerRequest: null }), prefix }),
      BullModule.registerQueue({ name: 'jobs' }),
    ],
    providers: [Runner, { provide: 'redis', useFactory: () => connect() }],
  })(App)
  const app = await NestFactory.createApplicationContext(App, { logger: false })
  const redis = app.get('redis')
  return {
    work: (id) => app.get(getQueueToken('jobs')).add('job', { id }),
    found: async () => {
      const keys = await redis.keys(`${prefix}:ran:*`)
      const stored = new Set(keys.map((key) => Number(key.split(':').at(-1))))
      return ran.filter((id) => stored.has(id))
    },
  }
}
