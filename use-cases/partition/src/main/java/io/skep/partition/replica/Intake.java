package io.skep.partition.replica;

import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.admin.envelope.CommandContext;
import io.skep.domain.engine.process.instance.InstanceCommand.CancelProcessInstance;
import io.skep.domain.engine.process.job.JobCommand.ActivateJobs;
import io.skep.domain.engine.process.job.JobCommand.EndJobStream;
import io.skep.domain.engine.process.job.JobCommand.StreamJobs;
import io.skep.domain.protocol.PartitionRequest;
import io.skep.partition.history.HistoryQueries;
import io.skep.partition.jobs.JobRequests;
import io.skep.partition.log.Pending;
import io.skep.partition.log.Sequencer;
import io.skep.partition.resources.HeapRoom;
import io.skep.port.in.PartitionCommands;
import io.skep.port.out.BrokerClient.JobsAvailable;
import io.skep.port.out.Clock;
import io.skep.port.out.LogCodec;
import io.skep.port.out.OperatorLog;
import io.skep.port.out.PartitionMetrics;
import io.skep.port.out.Reply;
import java.util.List;

/// Takes in what clients and other brokers ask of a partition: answers what needs no turn of the
/// engine, keeps requests for jobs that wait, refuses what there is no room for, and hands the rest
/// on to the log.
final class Intake {
  private final int partitionId;
  private final LogCodec codec;
  private final Clock clock;
  private final PartitionMetrics metrics;
  private final OperatorLog operatorLog;
  private final Sequencer sequencer;
  private final JobRequests jobs;
  private final Capacity capacity;
  private final LargeCancellations cancellations;
  private final RequestHandlers handlers;
  private final HistoryQueries history;
  private volatile boolean isClosing;

  Intake(
      int partitionId,
      LogCodec codec,
      Clock clock,
      PartitionMetrics metrics,
      OperatorLog operatorLog,
      Sequencer sequencer,
      JobRequests jobs,
      Capacity capacity,
      LargeCancellations cancellations,
      RequestHandlers handlers,
      HistoryQueries history) {
    this.partitionId = partitionId;
    this.codec = codec;
    this.clock = clock;
    this.metrics = metrics;
    this.operatorLog = operatorLog;
    this.sequencer = sequencer;
    this.jobs = jobs;
    this.capacity = capacity;
    this.cancellations = cancellations;
    this.handlers = handlers;
    this.history = history;
  }

  /// @param isClosing whether the partition is about to be deleted, and takes no new work
  void closing(boolean isClosing) {
    this.isClosing = isClosing;
  }

  /// See [PartitionCommands#submit].
  void submit(
      PartitionRequest request, byte[] encoded, JobsAvailable session, Reply.Listener listener) {
    metrics.received(partitionId);
    if (!(request instanceof Command command)) {
      handlers.answer(request, harmless(listener));
      return;
    }
    if ((command instanceof StreamJobs stream && stream.jobKeys().isEmpty())
        || command instanceof EndJobStream) {
      jobs.stream(command, encoded, session, harmless(listener));
      return;
    }

    if (session != null
        && command instanceof ActivateJobs activate
        && isPlausible(activate)
        && sequencer.isLeading()
        && !jobs.hasJobsOrWait(activate, session)) {
      listener.onReply(new Reply.Answered(new Answer.JobsActivated(List.of(), false)));
      return;
    }
    if (isClosing && command.kind().isForAnyPartition(command) && !hasIdempotencyKey(command)) {
      refuseNewWork(listener);
      return;
    }
    Reply unreadable = history.refusalOfNote(command);
    if (unreadable != null) {
      harmless(listener).onReply(unreadable);
      return;
    }
    Reply inSafeMode = capacity.safeMode().refusal(command);
    if (inSafeMode != null) {
      harmless(listener).onReply(inSafeMode);
      return;
    }
    String diskShortage = capacity.diskShortage();
    if (diskShortage != null) {
      if (sequencer.isLeading()) refuseForWantOfRoom(diskShortage, listener);
      else listener.onReply(sequencer.notLeader());
      return;
    }
    if (command instanceof ActivateJobs activate
        && activate.maxJobs() > capacity.large().mostJobs(activate.type())) {
      var fewer = activate.withMaxJobs(capacity.large().mostJobs(activate.type()));
      admit(fewer, codec.encode(fewer), session, listener);
      return;
    }
    if (command.itself() instanceof CancelProcessInstance cancel
        && capacity.large().isHuge(cancel.processInstanceKey())
        && sequencer.isLeading()) {
      cancellations.add(waited -> admit(command, encoded, session, waited), harmless(listener));
      return;
    }
    admit(command, encoded, session, listener);
  }

  private void admit(
      Command command, byte[] encoded, JobsAvailable session, Reply.Listener listener) {
    HeapRoom heap = capacity.heap();
    long footprint = capacity.footprintOf(command);
    Reply tooLarge = command instanceof ActivateJobs ? null : heap.commandSize().refusal(footprint);
    if (tooLarge != null) {
      harmless(listener).onReply(tooLarge);
      return;
    }
    String shortage = capacity.shortage(command, footprint);
    if (shortage != null && sequencer.isLeading()) {
      refuseForWantOfRoom(shortage, listener);
      return;
    }
    Reply.Listener admitted = heap.commands().admit(footprint, harmless(listener));
    if (admitted == null) return;
    sequencer.submit(
        new Pending(
            command, encoded, session, admitted, !command.kind().endsWork(), clock.nanoTime()));
  }

  /// Such a command has followed a stored redirection. Only the engine can send it on.
  private static boolean hasIdempotencyKey(Command command) {
    return CommandContext.of(command).key() != null;
  }

  /// What is wrong with a request is for the engine to say, even if there are no jobs.
  private static boolean isPlausible(ActivateJobs command) {
    return !command.type().isBlank() && command.maxJobs() > 0 && command.timeoutMs() > 0;
  }

  private Reply.Listener harmless(Reply.Listener listener) {
    return new HarmlessListener(partitionId, metrics, operatorLog, listener);
  }

  // ---- refusals

  /// For a gateway that does not know the layout yet. By this reason it goes on to the next
  /// partition, whatever its version.
  private void refuseNewWork(Reply.Listener listener) {
    listener.onReply(
        new Reply.Refused(
            Reply.Reason.NOT_LEADER,
            "Expected partition %d to accept new work, but it is being deleted: try again"
                .formatted(partitionId),
            -1));
  }

  private void refuseForWantOfRoom(String reason, Reply.Listener listener) {
    harmless(listener).onReply(new Reply.Refused(Reply.Reason.RESOURCE_EXHAUSTED, reason, -1));
  }

  /// Takes no more commands.
  void stop() {
    sequencer.stop();
    jobs.refuseStreams();
  }
}
