package io.skep.adapter.sbe;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.port.out.BrokerClient.JobsAvailable;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/// Lets a test wait until a client has stopped using a connection for new requests.
final class LostConnections implements JobsAvailable {
  private final Semaphore losses = new Semaphore(0);

  private LostConnections() {}

  /// Starts to observe a client that has not connected yet.
  static LostConnections of(CommandApiClient client) {
    var lost = new LostConnections();
    client.onJobsAvailable(lost);
    return lost;
  }

  @Override
  public void jobsAvailable(int partitionId, String type) {}

  @Override
  public void newsLost(int nodeId) {
    losses.release();
  }

  void awaitNext() throws InterruptedException {
    assertTrue(losses.tryAcquire(1, TimeUnit.MINUTES), "no connection was lost");
  }
}
