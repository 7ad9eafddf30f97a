import 'reflect-metadata'
import { Inject, Module } from '@nestjs/common'
import { NestFactory } from '@nestjs/core'

/** An application with a client as a provider, and jobs. What a processor has stored by that client is there. */
export const start = async ({ library, connect, options, prefix }) => {
  const { BullModule, getQueueToken, Processor, WorkerHost } = library
  class Runner extends WorkerHost {
    constructor(redis) {
      super()
      this.redis = redis
    }
    process = ({ data }) => this.redis.set(`${prefix}:ran:${data.id}`, data.id)
  }
  Inject('redis')(Runner, undefined, 0)
  Processor('jobs', { concurrency: 4, lockDuration: 3000, stalledInterval: 1000 })(Runner)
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
      return keys.map((key) => Number(key.split(':').at(-1)))
    },
  }
}
