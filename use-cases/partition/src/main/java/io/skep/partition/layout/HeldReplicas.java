package io.skep.partition.layout;

import static java.util.Objects.requireNonNull;

import io.skep.domain.cluster.layout.ClusterLayout;
import io.skep.domain.cluster.layout.PartitionLayout;
import io.skep.domain.cluster.layout.Recovery;
import io.skep.domain.cluster.layout.RecoveryOrder;
import io.skep.domain.engine.admin.document.Document;
import io.skep.partition.document.DocumentCopies;
import io.skep.partition.replica.PartitionReplica;
import io.skep.partition.state.PartitionOrigin;
import io.skep.port.in.PartitionSettings;
import io.skep.port.out.Clock;
import io.skep.port.out.Layouts;
import io.skep.port.out.LogException;
import io.skep.port.out.Membership;
import io.skep.port.out.OperatorLog;
import io.skep.port.out.PartitionLogs;
import io.skep.port.out.RecordSink;
import io.skep.port.out.RecoveryStore;
import io.skep.port.out.Scheduler;
import io.skep.port.out.history.HistoryFeed;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Owns this broker's replicas, and opens, closes and deletes them to match the cluster layout. Any
/// thread may look up a replica.
public final class HeldReplicas {
  private static final long LOOK_MS = 5;
  private static final long RETRY_MS = 5_000;

  private final PartitionSettings settings;
  private final Clock clock;
  private final Scheduler scheduler;
  private final Membership membership;
  private final RecordSink recordSink;
  private final HistoryFeed feed;
  private final OperatorLog operatorLog;
  private final Optional<DocumentCopies> documentCopies;
  private final PartitionLogs logs;
  private final Factory factory;
  private final int self;
  private final Map<Integer, PartitionReplica> replicas = new ConcurrentSkipListMap<>();

  /// Partitions whose logs were opened for one member.
  private final Set<Integer> alone = new HashSet<>();

  /// The newest layout that the replicas follow.
  private @Nullable ClusterLayout followed;

  private boolean isClosed;

  /// The ID of the last ordered forced recovery. It is kept because a thread may still use an
  /// earlier layout after the order is gone.
  private long orderedId;

  /// Builds a replica with all its parts.
  @FunctionalInterface
  public interface Factory {
    /// Returns a replica whose log is not open yet.
    ///
    /// @param reopen replaces the replica by one that runs the log again; `null` if there is no
    ///   such log
    PartitionReplica create(PartitionOrigin origin, @Nullable Consumer<PartitionReplica> reopen);
  }

  public HeldReplicas(
      int self,
      PartitionSettings settings,
      Clock clock,
      Scheduler scheduler,
      Membership membership,
      RecordSink recordSink,
      HistoryFeed feed,
      OperatorLog operatorLog,
      Optional<DocumentCopies> documentCopies,
      PartitionLogs logs,
      Factory factory) {
    this.factory = factory;
    this.settings = settings;
    this.clock = clock;
    this.scheduler = scheduler;
    this.membership = membership;
    this.recordSink = recordSink;
    this.feed = feed;
    this.operatorLog = operatorLog;
    this.documentCopies = documentCopies;
    this.logs = logs;
    this.self = self;
  }

  /// This broker's replica of a partition, or `null` if it has none.
  public @Nullable PartitionReplica get(int partitionId) {
    return replicas.get(partitionId);
  }

  /// All replicas, ordered by partition ID.
  public Collection<PartitionReplica> all() {
    return replicas.values();
  }

  public Set<Integer> ids() {
    return replicas.keySet();
  }

  /// Opens the replicas of the partitions that this broker is a member of. Joining a partition
  /// needs the other brokers, and is left to [#follow].
  public void open(ClusterLayout layout) {
    try {
      if (logs.layouts().isPresent()) deleteDropped(logs.layouts().get());
    } catch (IOException e) {
      throw new LogException("Expected to delete partitions that have moved away, but: " + e, e);
    }
    for (PartitionLayout partition : layout.heldBy(self))
      if (partition.replicas().nodeIds().contains(self)) open(layout, partition);
  }

  /// Opens and deletes replicas to match a layout. May be repeated, by one thread at a time.
  ///
  /// @throws IOException if that cannot be done yet; the message says why
  void follow(ClusterLayout layout, Layouts layouts) throws IOException {
    synchronized (this) {
      if (isClosed) return;
      if (isStoppedIn(layout)) throw new IOException("the forced recovery");
      layouts.keep(layout);
      followed = layout;
      deleteDropped(layouts);
    }
    for (PartitionLayout partition : layout.heldBy(self)) open(layout, partition);
  }

  private synchronized void open(ClusterLayout layout, PartitionLayout partition) {
    if (isClosed || isStoppedIn(layout)) return;
    followed = layout;
    int id = partition.partitionId();
    boolean isAlone = layout.holders(id).size() == 1;
    // A single replica uses another log implementation than several replicas do.
    if (isAlone != alone.contains(id)) close(id);
    if (!replicas.containsKey(id)) {
      replicas.put(id, openOrFetch(layout, partition));
      if (isAlone) alone.add(id);
    }
    replicas.get(id).follow(layout);
    replicas.get(id).log().prefer(layout.candidates(id));
    if (layout.isLeaving(id, self)) replicas.get(id).log().expectRemoval();
  }

  private PartitionReplica openOrFetch(ClusterLayout layout, PartitionLayout partition) {
    int id = partition.partitionId();
    PartitionReplica first = create(layout, id);
    try {
      first.opened(logs.open(partition.replicas(), first));
      return first;
    } catch (LogException e) {
      if (!e.isDamage() || !logs.setAside(id)) throw e;
      operatorLog.error(
          "Partition %d is damaged on this broker, which now fetches it from the other replicas. Check the disk. The partition needs no other repair"
              .formatted(id),
          e);
    }
    // The first one may have restored a snapshot.
    close(List.of(first));
    forget(id);
    PartitionReplica empty = create(layout, id);
    empty.opened(logs.open(partition.replicas(), empty));
    return empty;
  }

  private PartitionReplica create(ClusterLayout layout, int id) {
    PartitionReplica replica =
        factory.create(
            PartitionOrigin.in(layout, id),
            logs.layouts().isEmpty() ? null : old -> reopenSoon(id, old));
    replica.follow(layout);
    return replica;
  }

  /// Reopens a replica in the background, so that it replays its log from the last checkpoint.
  private void reopenSoon(int partitionId, PartitionReplica old) {
    scheduler.runBlocking("reopen-" + partitionId, () -> reopen(partitionId, old));
  }

  private synchronized void reopen(int partitionId, PartitionReplica old) {
    PartitionReplica current = replicas.get(partitionId);
    if (isClosed || (current != null && current != old)) return;
    try {
      close(partitionId);
      for (PartitionLayout partition : requireNonNull(followed).heldBy(self))
        if (partition.partitionId() == partitionId) open(followed, partition);
    } catch (RuntimeException e) {
      operatorLog.error("Failed to reopen partition %d. Retrying".formatted(partitionId), e);
      scheduler.schedule(RETRY_MS, () -> reopenSoon(partitionId, old));
    }
  }

  private void deleteDropped(Layouts layouts) throws IOException {
    for (int id : layouts.dropped()) {
      close(id);
      membership.withdraw(id);
      recordSink.delete(id);
      feed.delete(id);
      if (id == Document.PARTITION && documentCopies.isPresent()) documentCopies.get().deleteAll();
      layouts.delete(id);
      operatorLog.info("Partition %d was deleted from this broker".formatted(id));
    }
  }

  private void close(int partitionId) {
    PartitionReplica replica = replicas.get(partitionId);
    if (replica == null) return;
    close(List.of(replica));
    forget(partitionId);
  }

  private void forget(int partitionId) {
    replicas.remove(partitionId);
    alone.remove(partitionId);
    feed.close(partitionId);
  }

  /// Whether a forced recovery has been ordered whose layout is still to come.
  private boolean isStoppedIn(ClusterLayout layout) {
    RecoveryOrder order = logs.recoveries().map(RecoveryStore::order).orElse(null);
    if (order != null) orderedId = order.id();
    return Recovery.idOf(layout) < orderedId;
  }

  /// Stores an order, and closes all replicas until its layout comes. May be repeated.
  ///
  /// @throws IOException if the broker is stopping, or has a later order
  synchronized void stopFor(RecoveryOrder order, RecoveryStore store) throws IOException {
    RecoveryOrder known = store.order();
    if (isClosed) throw new IOException("it is stopping");
    if (known != null && known.id() > order.id())
      throw new IOException("another recovery was requested meanwhile");
    if (!order.equals(known)) store.keep(order);
    orderedId = order.id();
    close(all());
    for (int id : List.copyOf(ids())) forget(id);
  }

  /// Stores the layout of a forced recovery. The replicas open when they [#follow] it.
  synchronized void keep(ClusterLayout recovered, Layouts layouts) throws IOException {
    if (isClosed)
      throw new IOException("Expected the coordinating broker to run, but it is stopping");
    layouts.keep(recovered);
  }

  /// Closes all replicas permanently.
  public synchronized void close() {
    isClosed = true;
    close(all());
  }

  private void close(Collection<PartitionReplica> closing) {
    closing.forEach(PartitionReplica::stopIntake);
    try {
      awaitAnswers(closing);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    // Close in parallel, because each replica takes a while to hand over its leadership.
    var closed = new ArrayList<CompletableFuture<Boolean>>();
    for (PartitionReplica replica : List.copyOf(closing)) {
      var done = new CompletableFuture<Boolean>();
      closed.add(done);
      scheduler.runBlocking(
          "close-replica",
          () -> {
            try {
              replica.close();
            } finally {
              done.complete(true);
            }
          });
    }
    closed.forEach(scheduler::join);
  }

  private void awaitAnswers(Collection<PartitionReplica> closing) throws InterruptedException {
    long deadline = clock.nanoTime() + settings.drainTimeout().toNanos();
    while (clock.nanoTime() < deadline
        && closing.stream().anyMatch(replica -> replica.inFlight() > 0)) scheduler.sleep(LOOK_MS);
  }
}
