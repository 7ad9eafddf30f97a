import { testLayouts } from './trial.js'

// These have too high a min-replicas-to-write, too high a quorum, no mistake, two sentinels, and a restricted user.
testLayouts([1, 16, 24, 54, 58])
