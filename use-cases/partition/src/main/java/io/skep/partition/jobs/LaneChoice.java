package io.skep.partition.jobs;

import io.skep.domain.engine.process.job.Job;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Chooses in turn among the lanes of one job type. Guarded by [JobStreams].
final class LaneChoice {
  private LaneChoice() {}

  static void moveToBack(StreamLane lane, List<StreamLane> lanes) {
    if (lanes.size() > 1 && lanes.remove(lane)) lanes.add(lane);
  }

  static @Nullable StreamLane withOtherWorker(List<StreamLane> lanes, Job job) {
    for (StreamLane lane : lanes)
      if (lane.mayTake(job) && lane.hasOtherWorker(job.worker())) return lane;
    return null;
  }

  /// The first that may take a job and has a request waiting, else the first that may take it.
  static @Nullable StreamLane choose(List<StreamLane> lanes, Job job) {
    StreamLane busy = null;
    for (int i = 0; i < lanes.size(); i++) {
      StreamLane lane = lanes.get(i);
      if (!lane.mayTake(job)) continue;
      if (lanes.size() == 1 || lane.isWaiting()) return lane;
      if (busy == null) busy = lane;
    }
    return busy;
  }
}
