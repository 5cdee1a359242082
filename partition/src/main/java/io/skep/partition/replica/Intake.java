package io.skep.partition.replica;

import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.State;
import io.skep.domain.engine.operation.transfer.ImportCommand.ImportInstance;
import io.skep.domain.engine.process.condition.ConditionCommand.EvaluateConditional;
import io.skep.domain.engine.process.deployment.DeploymentCommand.DeployResources;
import io.skep.domain.engine.process.instance.InstanceCommand.CreateProcessInstance;
import io.skep.domain.engine.process.job.JobCommand.ActivateJobs;
import io.skep.domain.engine.process.job.JobCommand.EndJobStream;
import io.skep.domain.engine.process.job.JobCommand.StreamJobs;
import io.skep.domain.engine.process.message.MessageCommand.ImportMessage;
import io.skep.domain.engine.process.message.MessageCommand.PublishMessage;
import io.skep.domain.engine.process.signal.SignalCommand.BroadcastSignal;
import io.skep.domain.limit.Footprint;
import io.skep.domain.protocol.DocumentRequest;
import io.skep.domain.protocol.ManageBackups;
import io.skep.domain.protocol.PartitionQuery;
import io.skep.domain.protocol.PartitionQuery.AwaitChanges;
import io.skep.domain.protocol.PartitionQuery.QueryHistory;
import io.skep.domain.protocol.PartitionQuery.ReadBrokerReport;
import io.skep.domain.protocol.PartitionQuery.ReadHistoryStatus;
import io.skep.domain.protocol.PartitionQuery.ReadLayout;
import io.skep.domain.protocol.PartitionRequest;
import io.skep.domain.protocol.PartitionResponse;
import io.skep.domain.protocol.PeerCall.AppendEntries;
import io.skep.domain.protocol.PeerCall.CopyHistory;
import io.skep.domain.protocol.PeerCall.ReadRecords;
import io.skep.domain.protocol.QueryResult.HistoryRead;
import io.skep.partition.backup.BackupRequests;
import io.skep.partition.directory.DirectoryServer;
import io.skep.partition.history.ChangeFeed;
import io.skep.partition.history.HistoryCopyServer;
import io.skep.partition.history.HistoryQueries;
import io.skep.partition.inbound.InboundServer;
import io.skep.partition.jobs.JobRequests;
import io.skep.partition.jobs.WorkerQueries;
import io.skep.partition.leader.DeferredRequests;
import io.skep.partition.leader.MailSender;
import io.skep.partition.log.Pending;
import io.skep.partition.log.Sequencer;
import io.skep.partition.resources.DiskWatch;
import io.skep.partition.resources.HeapRoom;
import io.skep.partition.state.EngineTurns;
import io.skep.partition.state.ResidentBytes;
import io.skep.port.in.PartitionCommands;
import io.skep.port.in.backup.Backups;
import io.skep.port.out.BrokerClient.JobsAvailable;
import io.skep.port.out.Clock;
import io.skep.port.out.LogCodec;
import io.skep.port.out.OperatorLog;
import io.skep.port.out.PartitionMetrics;
import io.skep.port.out.RecordSink;
import io.skep.port.out.Reply;
import jakarta.inject.Provider;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/// Takes in what clients and other brokers ask of a partition: answers what needs no turn of the
/// engine, keeps requests for jobs that wait, refuses what there is no room for, and hands the rest
/// on to the log.
final class Intake {
  private final int partitionId;
  private final LogCodec codec;
  private final Clock clock;
  private final PartitionMetrics metrics;
  private final RecordSink recordSink;
  private final DiskWatch disk;
  private final HeapRoom heap;
  private final OperatorLog operatorLog;
  private final Optional<Provider<Backups>> backups;
  private final Sequencer sequencer;
  private final JobRequests jobs;
  private final DeferredRequests deferred;
  private final MailSender mailSender;
  private final HistoryQueries queries;
  private final ChangeFeed changes;
  private final HistoryCopyServer offers;
  private final DirectoryServer directory;
  private final InboundServer inbound;
  private final ResidentBytes large;
  private final EngineTurns turns;
  private volatile boolean isClosing;

  Intake(
      int partitionId,
      LogCodec codec,
      Clock clock,
      PartitionMetrics metrics,
      RecordSink recordSink,
      DiskWatch disk,
      HeapRoom heap,
      OperatorLog operatorLog,
      Optional<Provider<Backups>> backups,
      Sequencer sequencer,
      JobRequests jobs,
      DeferredRequests deferred,
      MailSender mailSender,
      HistoryQueries queries,
      ChangeFeed changes,
      HistoryCopyServer offers,
      DirectoryServer directory,
      InboundServer inbound,
      EngineTurns turns) {
    this.partitionId = partitionId;
    this.codec = codec;
    this.clock = clock;
    this.metrics = metrics;
    this.recordSink = recordSink;
    this.disk = disk;
    this.heap = heap;
    this.operatorLog = operatorLog;
    this.backups = backups;
    this.sequencer = sequencer;
    this.jobs = jobs;
    this.deferred = deferred;
    this.mailSender = mailSender;
    this.queries = queries;
    this.changes = changes;
    this.offers = offers;
    this.directory = directory;
    this.large = turns.large();
    this.turns = turns;
    this.inbound = inbound;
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
      read(request, harmless(listener));
      return;
    }
    if (command instanceof StreamJobs || command instanceof EndJobStream) {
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
    if (isClosing && command.kind().isForAnyPartition(command)) {
      refuseNewWork(listener);
      return;
    }
    if (!disk.isEnoughToProcess()) {
      refuseForWantOfRoom(listener);
      return;
    }
    if (command instanceof ActivateJobs activate && activate.maxJobs() > large.mostJobs()) {
      var fewer = activate.withMaxJobs(large.mostJobs());
      submit(fewer, codec.encode(fewer), session, listener, footprintOf(fewer));
      return;
    }
    submit(command, encoded, session, listener, footprintOf(command));
  }

  private long footprintOf(Command command) {
    return command instanceof ActivateJobs activate
        ? large.loadedBy(activate.maxJobs())
        : Footprint.of(command);
  }

  private void submit(
      Command command,
      byte[] encoded,
      JobsAvailable session,
      Reply.Listener listener,
      long footprint) {
    Reply tooLarge = command instanceof ActivateJobs ? null : heap.commandSize().refusal(footprint);
    if (tooLarge != null) {
      harmless(listener).onReply(tooLarge);
      return;
    }
    String tooMuch = isLeftNoRoom(footprint) ? noRoomForLarge() : tooMuch(command);
    if (tooMuch == null) tooMuch = heap.state().refusal(footprint);
    if (tooMuch != null && sequencer.isLeading()) {
      harmless(listener).onReply(new Reply.Refused(Reply.Reason.RESOURCE_EXHAUSTED, tooMuch, -1));
      return;
    }
    Reply.Listener admitted = heap.commands().admit(footprint, harmless(listener));
    if (admitted == null) return;
    sequencer.submit(
        new Pending(
            command, encoded, session, admitted, !command.kind().endsWork(), clock.nanoTime()));
  }

  private void read(PartitionRequest request, Reply.Listener listener) {
    switch (request) {
      case ManageBackups wanted -> new BackupRequests(backups).answer(wanted, listener);
      case CopyHistory wanted -> offers.give(wanted, listener);
      case ReadHistoryStatus wanted -> offers.tell(wanted, listener);
      // A broker that leads the first partition has answered by itself.
      case ReadLayout _, PartitionQuery.ReportPollers _ -> listener.onReply(sequencer.notLeader());
      case PartitionQuery.FetchDirectory query -> directory.answer(query, listener);
      case PartitionQuery.ReadDefinition query ->
          look(state -> WorkerQueries.answer(query, state), listener);
      case PartitionQuery.FindJobTenants query ->
          look(state -> WorkerQueries.answer(query, state), listener);
      case PartitionQuery.ReadJobTypes _ ->
          look(state -> WorkerQueries.jobTypes(state, clock.nowMs()), listener);
      case PartitionQuery.ExportInstance query ->
          new InstanceExports(sequencer, turns).answer(query, listener);
      case PartitionQuery.FetchInbound query -> inbound.answer(query, listener);
      case PartitionQuery.FindRunning query -> inbound.answer(query, listener);
      case QueryHistory query -> queries.answer(query, listener);
      case AwaitChanges wanted -> {
        if (sequencer.isLeading()) changes.answer(wanted, listener);
        else listener.onReply(sequencer.notLeader());
      }
      case ReadRecords wanted -> {
        boolean isKept =
            recordSink.give(
                wanted,
                sequencer.maxMessageBytes(),
                records -> listener.onReply(new Reply.Answered(new HistoryRead(records))));
        if (!isKept)
          listener.onReply(
              new Reply.Answered(
                  new Rejection(
                      Rejection.Reason.NOT_FOUND,
                      "Expected records of partition %d, but none are kept here"
                          .formatted(partitionId))));
      }
      // The broker gives entries to the log and documents to its store, and reports by itself.
      case Command _,
          AppendEntries _,
          DocumentRequest _,
          ReadBrokerReport _,
          PartitionQuery.ReadBrokerTime _ ->
          listener.onReply(
              new Reply.Answered(
                  new Rejection(
                      Rejection.Reason.PROCESSING_ERROR,
                      "Expected a request that partition %d serves, but it is a %s"
                          .formatted(partitionId, request.getClass().getSimpleName()))));
    }
  }

  private void look(Function<State, PartitionResponse> answer, Reply.Listener listener) {
    listener.onReply(
        sequencer.isLeading()
            ? new Reply.Answered(turns.read(engine -> answer.apply(engine.state())))
            : sequencer.notLeader());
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
            "Expected partition %d to take new work, but it is being deleted: try again"
                .formatted(partitionId),
            -1));
  }

  private void refuseForWantOfRoom(Reply.Listener listener) {
    if (!sequencer.isLeading()) {
      listener.onReply(sequencer.notLeader());
      return;
    }
    harmless(listener)
        .onReply(
            new Reply.Refused(
                Reply.Reason.RESOURCE_EXHAUSTED,
                "%s: partition %d takes no commands until there is"
                    .formatted(disk.shortage(), partitionId),
                -1));
  }

  private boolean isLeftNoRoom(long footprint) {
    return footprint >= Footprint.ORDINARY_BYTES && large.isFull(footprint);
  }

  private String noRoomForLarge() {
    return "Expected room in memory for a large command, but partition %d has yet to evict what earlier ones have brought: try again later"
        .formatted(partitionId);
  }

  /// Why a command cannot be taken that would make what waits here even more; else `null`.
  private String tooMuch(Command command) {
    int full = mailSender.fullFor();
    return switch (command.itself()) {
      case CreateProcessInstance create when create.result() != null && deferred.isFull() ->
          "Expected at most %d requests on partition %d to wait for the result of an instance, but there are as many: try again later"
              .formatted(DeferredRequests.FULL, partitionId);
      case CreateProcessInstance _,
          EvaluateConditional _,
          ImportInstance _,
          PublishMessage _,
          ImportMessage _,
          BroadcastSignal _
          when full > 0 ->
          "Expected fewer than %d messages to wait on partition %d for partition %d, but there are as many: try again later"
              .formatted(MailSender.FULL, partitionId, full);
      case CreateProcessInstance _, EvaluateConditional _, ImportInstance _
          when !heap.instances().isEnough() ->
          "%s: partition %d creates no instances until there is room"
              .formatted(heap.instances().shortage(), partitionId);
      case PublishMessage _, ImportMessage _, BroadcastSignal _ when !heap.messages().isEnough() ->
          "%s: partition %d takes no messages and signals until there is room"
              .formatted(heap.messages().shortage(), partitionId);
      case DeployResources _ when !heap.instances().isEnough() ->
          "%s: partition %d takes no deployments until there is room"
              .formatted(heap.instances().shortage(), partitionId);
      case DeployResources _ when large.isFullOfUndeliveredFiles() ->
          "Expected all partitions to have received earlier deployments, but too many files still wait on partition %d: check that each partition has a leader, and try again"
              .formatted(partitionId);
      default -> null;
    };
  }

  /// Takes no more commands.
  void stop() {
    sequencer.stop();
    jobs.refuseStreams();
  }
}
