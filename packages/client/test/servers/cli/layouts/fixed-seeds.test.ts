import { testLayouts } from './trial.js'

// These have too high a min-replicas-to-write, too high a quorum, no mistake, two sentinels, and a restricted user.
// The restart is that of a supervised master with a durable application.
testLayouts({ loss: [1, 16, 24, 54, 58], restart: [4] })
