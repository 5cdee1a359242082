package io.skep.gateway.commands;

import io.skep.domain.cluster.Topology;
import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.Rejection;
import io.skep.domain.protocol.PartitionRequest;
import io.skep.port.in.admin.ClusterClock.UnreachableException;
import io.skep.port.out.Clock;
import io.skep.port.out.Membership;
import io.skep.port.out.Reply;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;

/// Sends an internal command to one partition or to all, with retries, and collects the answers.
@Singleton
public final class PartitionBroadcast {
  /// Much longer than a command takes, and shorter than the timeouts of the callers.
  private static final long TIMEOUT_MS = 8_000;

  private final LeaderCallsUseCase leaders;
  private final Membership membership;
  private final TopologyWatch watch;
  private final Clock clock;
  private final CommandNumbering numbering;

  @Inject
  PartitionBroadcast(
      LeaderCallsUseCase leaders, Membership membership, TopologyWatch watch, Clock clock) {
    this.leaders = leaders;
    this.membership = membership;
    this.watch = watch;
    this.clock = clock;
    numbering = new CommandNumbering();
  }

  /// Sends one command to one partition.
  ///
  /// @return fails with [UnreachableException] if there is no answer of this kind
  public <A extends Answer> CompletableFuture<A> ask(
      int partitionId, PartitionRequest command, Class<A> kind) {
    var answer = new CompletableFuture<A>();
    new CommandDelivery(
            leaders,
            membership,
            watch,
            clock,
            command,
            new PartitionChoice.Only(partitionId),
            TIMEOUT_MS,
            reply -> take(reply, kind, answer))
        .numberedBy(numbering)
        .attempt();
    return answer;
  }

  private static <A extends Answer> void take(
      Reply reply, Class<A> kind, CompletableFuture<A> answer) {
    switch (reply) {
      case Reply.Answered(Rejection rejection) ->
          answer.completeExceptionally(
              new UnreachableException(rejection.message(), rejection.code()));
      case Reply.Answered answered -> answer.complete(kind.cast(answered.answer()));
      case Reply.Refused refused ->
          answer.completeExceptionally(new UnreachableException(refused.message(), refused.code()));
    }
  }

  /// Sends a command to each partition.
  ///
  /// @param commands by partition
  /// @return the answers in the order of the partitions, of which there are none while no broker is
  ///   known; fails as [#ask] does
  public <A extends Answer> CompletableFuture<List<A>> askEach(
      IntFunction<Command> commands, Class<A> kind) {
    Topology topology = membership.topology();
    CompletableFuture<List<A>> all = CompletableFuture.completedFuture(new ArrayList<>());
    for (int partition = 1; partition <= topology.partitionCount(); partition++) {
      all =
          all.thenCombine(
              ask(partition, commands.apply(partition), kind),
              (answers, answer) -> {
                answers.add(answer);
                return answers;
              });
    }
    return all;
  }
}
