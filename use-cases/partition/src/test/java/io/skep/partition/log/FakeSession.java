package io.skep.partition.log;

import io.skep.port.out.BrokerClient.JobsAvailable;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/// A gateway that is told of jobs.
public final class FakeSession implements JobsAvailable {
  /// Types it was told of, in order.
  public final List<String> news = new CopyOnWriteArrayList<>();

  @Override
  public void jobsAvailable(int partitionId, String type) {
    news.add(type);
  }
}
