package io.skep.partition.layout;

import static java.util.Objects.requireNonNull;

import io.skep.domain.cluster.PartitionDistribution.Replicas;
import io.skep.domain.cluster.Routing;
import io.skep.domain.cluster.Slots;
import io.skep.domain.cluster.layout.ChangeStep;
import io.skep.domain.cluster.layout.ChangeStep.Operation;
import io.skep.domain.cluster.layout.ClusterLayout;
import io.skep.domain.cluster.layout.LayoutProgress;
import io.skep.domain.cluster.layout.Recovery;
import io.skep.domain.cluster.layout.Zones;
import io.skep.domain.engine.Answer;
import io.skep.domain.engine.admin.document.Document;
import io.skep.domain.engine.admin.history.Expiry;
import io.skep.domain.engine.admin.history.HistoryCommand;
import io.skep.domain.engine.admin.recovery.RecoveryMark;
import io.skep.domain.engine.admin.recovery.RepeatedFlush;
import io.skep.domain.engine.admin.scale.ScaleCommand.FlushMail;
import io.skep.domain.engine.admin.scale.ScaleCommand.RetirePartition;
import io.skep.domain.engine.admin.scale.ScaleCommand.SetPartitionCount;
import io.skep.domain.engine.admin.scale.ScaleCommand.ShareDefinitions;
import io.skep.domain.engine.admin.scale.Scaling;
import io.skep.domain.engine.admin.slot.SlotCommand;
import io.skep.domain.engine.kernel.outbox.Mailbox;
import io.skep.domain.engine.process.slot.SlotMove;
import io.skep.domain.engine.process.slot.SlotTable;
import io.skep.partition.document.DocumentCopies;
import io.skep.partition.document.ReplicaDocuments;
import io.skep.partition.replica.PartitionReplica;
import io.skep.port.out.RecordSink;
import io.skep.port.out.history.HistoryRetention;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Executes one step of a cluster change on the leader of the partition that is responsible for it.
/// [StepRunner] calls [#goOn] repeatedly until the step is done.
///
/// The methods return what the step still waits for, as text for operators, or `null` if it is
/// done.
final class StepAttempt {
  private final ClusterLayout layout;
  private final ChangeStep step;
  private final PartitionReplica replica;
  private final int self;
  private final RecordSink recordSink;
  private final Optional<DocumentCopies> documentCopies;
  private final Optional<HistoryRetention> retention;
  private final BlockingLeaderCalls leaders;
  private final RepeatedFlush flush;

  /// `null` while members are not being changed.
  private @Nullable CompletableFuture<Void> members;

  /// By partition, the number of the last message that it must acknowledge; `null` until the new
  /// partition count has been set.
  private long @Nullable [] sent;

  private long sharedUpTo;

  /// The position of the last expiry that this attempt has logged, 0 if there was none.
  private long expiredAt;

  private boolean isHandedOver;

  StepAttempt(
      ClusterLayout layout,
      ChangeStep step,
      PartitionReplica replica,
      int self,
      BlockingLeaderCalls leaders,
      RecordSink recordSink,
      Optional<DocumentCopies> documentCopies,
      Optional<HistoryRetention> retention) {
    this.layout = layout;
    this.step = step;
    this.replica = replica;
    this.self = self;
    this.recordSink = recordSink;
    this.documentCopies = documentCopies;
    this.retention = retention;
    this.leaders = leaders;
    flush = new RepeatedFlush(Recovery.idOf(layout));
  }

  /// The version of the layout that started the step.
  long startVersion() {
    return layout.startVersion(step);
  }

  /// Advances the step as far as is possible now.
  ///
  /// @param version the version of the newest layout, in which the step still runs
  /// @param alive the progress of the live brokers
  /// @throws IOException if the step has to be retried later
  @Nullable String goOn(long version, Map<Integer, LayoutProgress> alive) throws IOException {
    String waitingFor = awaitBrokers(version, alive);
    return waitingFor != null ? waitingFor : take(alive.keySet());
  }

  /// Requires that all live brokers are ready for this step, and that none has a newer layout, in
  /// which the step may be over.
  private @Nullable String awaitBrokers(long version, Map<Integer, LayoutProgress> alive) {
    var needed = new TreeSet<>(layout.brokers());
    needed.retainAll(alive.keySet());
    switch (step.operation()) {
      case BROKER_ADD, PARTITION_JOIN -> needed.add(step.brokerId());
      // The leaving broker may be unable to open the replica that it gives up.
      case PARTITION_LEAVE -> needed.remove(step.brokerId());
      default -> {}
    }
    Zones zones = Zones.of(layout);
    for (int nodeId : needed) {
      LayoutProgress progress = alive.get(nodeId);
      if (progress == null) return "broker %s to start".formatted(zones.brokerId(nodeId));
      if (progress.version() < startVersion() || progress.version() > version)
        return "broker %s to get ready".formatted(zones.brokerId(nodeId));
    }
    return null;
  }

  private @Nullable String take(Set<Integer> alive) throws IOException {
    return switch (step.operation()) {
      case BROKER_ADD, BROKER_REMOVE, PARTITION_RECONFIGURE_PRIORITY, PARTITION_BOOTSTRAP -> null;
      case PARTITION_JOIN, PARTITION_LEAVE -> changeMembers(alive);
      case PARTITION_ACTIVATE -> activate();
      case SLOTS_MOVE -> moveSlots(step.partitionId());
      case PARTITION_DRAIN -> drain();
      case PARTITION_FORCE_RECONFIGURE -> awaitReconciliation();
      case PARTITION_RETIRE -> retire();
      case PARTITION_DELETE -> tellCount(step.partitionId() - 1);
    };
  }

  private @Nullable String changeMembers(Set<Integer> alive) throws IOException {
    var wanted = new Replicas(step.partitionId(), step.members());
    List<Integer> nodeIds = wanted.nodeIds();
    if (!nodeIds.contains(self)) return "another broker to lead partition " + step.partitionId();
    List<String> names = nodeIds.stream().map(Zones.of(layout)::brokerId).toList();
    if (members == null) {
      if (nodeIds.stream().filter(alive::contains).count() <= nodeIds.size() / 2)
        return "a majority of the brokers %s of partition %d to be up"
            .formatted(names, step.partitionId());
      String documents = awaitDocuments(nodeIds, alive);
      if (documents != null) return documents;
      members = replica.log().changeMembers(wanted);
    }
    if (!members.isDone())
      return "the brokers %s of partition %d to catch up".formatted(names, step.partitionId());
    if (!members.isCompletedExceptionally()) return null;
    Throwable failure = members.exceptionNow();
    members = null;
    throw new IOException(
        "the brokers %s of partition %d to catch up; the last attempt failed with: %s"
            .formatted(names, step.partitionId(), failure.getMessage()),
        failure);
  }

  /// A replica that leaves may have the only copies.
  private @Nullable String awaitDocuments(List<Integer> staying, Set<Integer> alive) {
    ReplicaDocuments documents = documentCopies.map(DocumentCopies::replica).orElse(null);
    if (documents == null || !layout.isAt(Operation.PARTITION_LEAVE, Document.PARTITION))
      return null;
    return documents.awaitCopies(
        staying.stream().filter(alive::contains).toList(),
        layout.holders(Document.PARTITION).stream().filter(alive::contains).toList());
  }

  /// Shares a few definitions at a time, because messages stay in memory until they are delivered.
  private @Nullable String activate() throws IOException {
    String mail = tellCount(step.partitionId());
    if (mail != null) return mail;
    var shared =
        (Answer.Done)
            leaders.ask(step.takenBy(), new ShareDefinitions(step.partitionId(), sharedUpTo));
    if (shared.key() == 0) return null;
    sharedUpTo = shared.key();
    noteSent(step.partitionId());
    return "partition %d to receive all deployments".formatted(step.partitionId());
  }

  private @Nullable String tellCount(int count) throws IOException {
    if (sent == null) {
      leaders.ask(step.takenBy(), new SetPartitionCount(count));
      noteSent(count);
    }
    for (int id = 2; id <= count; id++)
      if (mailbox(id).firstUnacknowledged() <= requireNonNull(sent)[id])
        return "partition %d to accept the messages of partition 1".formatted(id);
    return null;
  }

  private void noteSent(int count) {
    sent =
        IntStream.rangeClosed(0, count)
            .mapToLong(id -> id < 2 ? 0 : mailbox(id).lastSent())
            .toArray();
  }

  /// Safe to read without the lock, because later turns copy the mailbox before they change it.
  private Mailbox mailbox(int partitionId) {
    return replica.turns().read(engine -> engine.state().mailboxes().get(partitionId));
  }

  /// The engines do the work, so this only begins the move and waits for its end.
  private @Nullable String moveSlots(int owners) throws IOException {
    var slots = new Slots(layout.founding().partitions());
    SlotTable table = replica.turns().read(engine -> SlotTable.of(engine.state()));
    SlotMove move = table.move();
    if (move == null && table.ownerCount(slots) == owners) return null;
    if (move == null) {
      leaders.ask(step.takenBy(), new SlotCommand.MoveSlots(owners));
      return "slots to move";
    }
    int slowest = 1;
    while (move.finished().contains(slowest)) slowest++;
    return "slots to move (%d%% done, next: partition %d)"
        .formatted(100L * move.movedUpTo() / slots.count(), slowest);
  }

  private @Nullable String awaitReconciliation() {
    return replica
        .turns()
        .read(engine -> RecoveryMark.of(engine.state()))
        .waitingFor(Recovery.idOf(layout));
  }

  /// No replica accepts new work by now, but work that was accepted earlier may still be in flight.
  private @Nullable String drain() {
    boolean isBusy = replica.inFlight() > 0;
    String work = replica.turns().read(engine -> Scaling.workLeft(engine.state()));
    if (work != null) return work;
    return isBusy ? "commands to be run" : awaitExporters();
  }

  private @Nullable String retire() throws IOException {
    String recovery = layout.isRecovering() ? flushAgain() : null;
    if (recovery != null) return recovery;
    leaders.ask(step.partitionId(), new RetirePartition());
    String history = handOverHistory();
    return history != null ? history : awaitExporters();
  }

  private @Nullable String flushAgain() throws IOException {
    while (true) {
      RepeatedFlush.Delay delay = replica.turns().read(engine -> flush.next(engine.state()));
      if (delay == null) return null;
      if (delay.partitionToAsk() == 0) return delay.waitingFor();
      leaders.ask(delay.partitionToAsk(), new FlushMail(step.partitionId()));
      flush.asked();
    }
  }

  /// Moves a batch of rows through two logs: partition 1 logs their import, and this partition logs
  /// their removal. A new leader can therefore continue where the last one stopped.
  private @Nullable String handOverHistory() throws IOException {
    if (retention.isEmpty() || isHandedOver) return null;
    if (expiredAt == 0) expire(Expiry.NONE);
    Expiry gone =
        retention
            .get()
            .handOver(
                step.partitionId(),
                expiredAt,
                replica.log().maxEntryBytes(),
                rows -> leaders.ask(Routing.DEPLOYMENT_PARTITION, rows));
    isHandedOver = gone.isEmpty();
    if (isHandedOver) return null;
    expire(gone);
    return "the history of partition %d to move".formatted(step.partitionId());
  }

  private void expire(Expiry expiry) throws IOException {
    var command = new HistoryCommand.ExpireHistory(expiry);
    expiredAt = ((Answer.Done) leaders.ask(step.partitionId(), command)).key();
  }

  private @Nullable String awaitExporters() {
    return recordSink.isDelivered(step.partitionId())
        ? null
        : "exporters to acknowledge the last records";
  }
}
