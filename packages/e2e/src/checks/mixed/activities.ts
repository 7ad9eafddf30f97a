import { ACTIVITIES, type Activity } from '../../clusters/activity.js'
import type { Recording } from '../../recording/read.js'
import { samplesOf } from './loss-rules/failovers.js'
import { disturbancesIn } from './precision.js'

/** An older sample is that of a node which is down or frozen. */
const FRESH_MS = 500

/** The activities in which a data node was last seen when a fault hit the cluster. */
export const activitiesAtFaults = (recording: Recording): readonly Activity[] => {
  const samples = recording.run.nodes.map(({ name }) => samplesOf(recording, name))
  const seen = disturbancesIn(recording).flatMap((fault) =>
    samples.map((ofNode) => ofNode.findLast(({ at }) => fault.at - FRESH_MS <= at && at <= fault.at)?.activity),
  )
  return ACTIVITIES.filter((activity) => seen.includes(activity))
}
