// Newer servers stop their clock during a batch, and Redis 6.2 lets a script write without replicas.
import '../durable/unobservable.test.js'
