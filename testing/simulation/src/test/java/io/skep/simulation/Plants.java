package io.skep.simulation;

import io.skep.domain.cluster.PartitionState;
import io.skep.domain.cluster.Topology;
import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.admin.envelope.NumberedCommand;
import io.skep.domain.engine.kernel.outbox.OutboxCommand.ReceiveMessages;
import io.skep.domain.engine.process.element.model.ProcessModel;
import io.skep.domain.engine.process.job.JobCommand.Activation;
import io.skep.domain.engine.process.job.JobCommand.YieldJobs;
import io.skep.domain.expression.ProcessReader;
import io.skep.domain.protocol.PartitionRequest;
import io.skep.port.in.PartitionCommands;
import io.skep.port.out.BrokerClient.JobsAvailable;
import io.skep.port.out.LogCodec;
import io.skep.port.out.Membership;
import io.skep.port.out.Reply;
import io.skep.port.out.Scheduler;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Consumer;

/// Puts bugs between the parts of a process; hands the parts on as they are if there are none.
final class Plants {
  private Plants() {}

  /// Loses what is to be done much later, now and then.
  static Scheduler scheduler(Machine machine, Cluster cluster) {
    if (!cluster.bugs().contains(Bug.LOST_TIMER)) return machine;
    SplittableRandom random = cluster.random().split();
    return new Scheduler() {
      @Override
      public Cancellable schedule(long delayMs, Runnable task) {
        return delayMs > 100 && random.nextInt(20) == 0
            ? () -> {}
            : machine.schedule(delayMs, task);
      }

      @Override
      public void runBlocking(String name, Runnable task) {
        machine.runBlocking(name, task);
      }
    };
  }

  static LogCodec codec(Cluster cluster) {
    return cluster.codec();
  }

  /// Gives a broker's own order to what a model lists.
  static ProcessReader reader(int nodeId, Cluster cluster) {
    ProcessReader reader = cluster.models();
    if (!cluster.bugs().contains(Bug.UNORDERED_ITERATION) || nodeId != 1) return reader;
    return (name, content) ->
        reader.read(name, content) instanceof ProcessReader.Readable(var models, _, _, _)
            ? new ProcessReader.Readable(
                models.stream()
                    .<ProcessModel>map(model -> cluster.models().reversed(model))
                    .toList(),
                List.of(),
                1)
            : reader.read(name, content);
  }

  /// Takes what comes for new: numbers it as if it were what it waits for.
  static PartitionCommands receiver(PartitionCommands partitions, Set<Bug> bugs, LogCodec codec) {
    boolean anyActivation = bugs.contains(Bug.YIELD_OF_ANY_ACTIVATION);
    boolean noDeduplication = bugs.contains(Bug.OUTBOX_WITHOUT_DEDUPLICATION);
    boolean looseEnds = bugs.contains(Bug.BACKUP_OF_LOOSE_ENDS);
    boolean noNumbers = bugs.contains(Bug.COMMAND_NUMBERS_IGNORED);
    if (!anyActivation && !noDeduplication && !looseEnds && !noNumbers) return partitions;
    Map<String, Long> received = new TreeMap<>();
    return new PartitionCommands() {
      @Override
      public void submit(
          int partitionId,
          PartitionRequest command,
          byte[] encoded,
          JobsAvailable session,
          Reply.Listener listener) {
        switch (command) {
          case ReceiveMessages(int from, long first, var messages) when noDeduplication -> {
            String pair = from + ">" + partitionId;
            long next = Math.max(first, received.getOrDefault(pair, 0L) + 1);
            var renumbered = new ReceiveMessages(from, next, messages);
            pass(
                partitionId,
                renumbered,
                session,
                reply -> {
                  if (reply instanceof Reply.Answered(Answer.MessagesReceived(long upTo))) {
                    received.put(pair, upTo);
                    long told = Math.min(upTo, first + messages.size() - 1);
                    listener.onReply(new Reply.Answered(new Answer.MessagesReceived(told)));
                  } else {
                    listener.onReply(reply);
                  }
                });
          }
          case ReceiveMessages messages when looseEnds ->
              pass(
                  partitionId,
                  messages,
                  session,
                  reply ->
                      listener.onReply(
                          reply
                                  instanceof
                                  Reply.Answered(Answer.MessagesReceivedSince(long upTo, _))
                              ? new Reply.Answered(new Answer.MessagesReceived(upTo))
                              : reply));
          case YieldJobs(var jobs) when anyActivation -> {
            var any =
                jobs.stream().map(job -> new Activation(job.jobKey(), Activation.ANY)).toList();
            pass(partitionId, new YieldJobs(any), session, listener);
          }
          case NumberedCommand numbered when noNumbers ->
              pass(partitionId, numbered.command(), session, listener);
          default -> partitions.submit(partitionId, command, encoded, session, listener);
        }
      }

      private void pass(
          int partitionId,
          PartitionRequest command,
          JobsAvailable session,
          Reply.Listener listener) {
        byte[] encoded = command instanceof Command logged ? codec.encode(logged) : new byte[0];
        partitions.submit(partitionId, command, encoded, session, listener);
      }

      @Override
      public void sessionClosed(JobsAvailable session) {
        partitions.sessionClosed(session);
      }
    };
  }

  /// Hears of no correction. That gossip is not heard either is planted in [Member].
  static Membership membership(Member member, Cluster cluster) {
    if (!cluster.bugs().contains(Bug.STALE_ROUTING)) return member;
    return new Membership() {
      @Override
      public Topology topology() {
        return member.topology();
      }

      @Override
      public void onChange(Consumer<Topology> listener) {
        member.onChange(listener);
      }

      @Override
      public void publish(PartitionState state) {
        member.publish(state);
      }

      @Override
      public void correct(int partitionId, int leader) {}
    };
  }
}
