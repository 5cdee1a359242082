package io.skep.gateway.admin;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.cluster.PartitionDistribution;
import io.skep.domain.cluster.layout.ChangeRequest;
import io.skep.domain.cluster.layout.ClusterLayout;
import io.skep.domain.cluster.layout.ZoneRequest;
import io.skep.domain.cluster.layout.Zones;
import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.admin.scale.ScaleCommand.ReplaceLayout;
import io.skep.domain.protocol.PartitionRequest;
import io.skep.domain.protocol.PartitionResponse;
import io.skep.domain.protocol.QueryResult.LayoutRead;
import io.skep.port.in.admin.ClusterChanges;
import io.skep.port.out.FakeMembership;
import io.skep.port.out.Reply;
import io.skep.port.out.SimulatedTime;
import java.util.List;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Test;

class ClusterChangesTest {
  private ClusterLayout layout = ClusterLayout.first(3, PartitionDistribution.roundRobin(3, 9, 3));

  /// So many times, a step ends just before a layout from the gateway arrives.
  private int stepsAhead;

  private final FakeMembership membership = FakeMembership.withLeaders(3, 9);
  private final ClusterChanges changes =
      new ClusterChangesUseCase(
          (request, _, _, listener) -> listener.onReply(new Reply.Answered(answer(request))),
          membership,
          new SimulatedTime());

  private PartitionResponse answer(PartitionRequest request) {
    if (!(request instanceof ReplaceLayout(ClusterLayout next)))
      return new LayoutRead(layout, "", true);
    if (stepsAhead-- > 0) layout = layout.advance(0, 0);
    if (next.version() != layout.version() + 1)
      return new Rejection(Rejection.Reason.INVALID_STATE, "it was changed concurrently");
    layout = next;
    return new Answer.Done(0);
  }

  private long begin(int partitions) {
    var request = new ChangeRequest(null, List.of(3), List.of(), partitions, null);
    return changes.begin(request, false).toCompletableFuture().join().change().id();
  }

  @Test
  void shouldCancelAChangeWhoseStepsEndMeanwhile() {
    long id = begin(9);
    stepsAhead = 3;

    changes.cancel(id).toCompletableFuture().join();

    assertTrue(layout.change().isCancelled());
  }

  @Test
  void shouldCommitZonesAlsoIfNothingMoves() {
    var request =
        new ZoneRequest.Configure(List.of(new ZoneRequest.Settings("a", 3, 1, List.of())));

    changes.begin(request, false).toCompletableFuture().join();
    changes.begin(request, false).toCompletableFuture().join();

    assertEquals(List.of("a"), Zones.of(layout).names());
    assertEquals(List.of(), layout.runningSteps());
    assertEquals(2, layout.version());
  }

  @Test
  void shouldStopTryingToCancel() {
    long id = begin(100);
    stepsAhead = 1_000;

    var failure =
        assertThrows(CompletionException.class, changes.cancel(id).toCompletableFuture()::join);

    assertEquals("it was changed concurrently", failure.getCause().getMessage());
  }
}
