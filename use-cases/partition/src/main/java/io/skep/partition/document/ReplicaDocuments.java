package io.skep.partition.document;

import io.skep.domain.cluster.Broker;
import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Engine;
import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.State;
import io.skep.domain.engine.admin.document.Content;
import io.skep.domain.engine.admin.document.Document;
import io.skep.domain.engine.admin.document.DocumentCommand.ExpireDocuments;
import io.skep.domain.engine.admin.document.DocumentListing;
import io.skep.domain.engine.admin.document.DocumentMetadata;
import io.skep.domain.engine.admin.document.DocumentTable;
import io.skep.domain.protocol.DocumentRequest.CountMissingContents;
import io.skep.domain.protocol.DocumentRequest.FindDocument;
import io.skep.domain.protocol.DocumentRequest.FindOrigins;
import io.skep.domain.protocol.DocumentRequest.OriginFile;
import io.skep.domain.protocol.PartitionResponse;
import io.skep.domain.protocol.QueryResult;
import io.skep.partition.leader.LeaderCommands;
import io.skep.partition.log.Sequencer;
import io.skep.partition.log.Withheld;
import io.skep.partition.state.EngineTurns;
import io.skep.port.out.BrokerClient;
import io.skep.port.out.Membership;
import io.skep.port.out.OperatorLog;
import io.skep.port.out.Reply;
import io.skep.port.out.Scheduler;
import io.skep.port.out.TrustedClock;
import io.skep.port.out.backup.BackupAddition;
import io.skep.port.out.document.DamagedContentException;
import io.skep.port.out.document.DocumentFiles;
import jakarta.inject.Provider;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Connects the replica of the documents' partition to this broker's document files. It answers
/// lookups from the state, notifies the [DocumentReconciler] of committed changes, and provides the
/// files for backups and log shipping.
public final class ReplicaDocuments implements DocumentReconciler.Partition {
  private static final long ANSWER_MS = 10_000;
  private static final int SHIPPED_PIECE_BYTES = 4 << 20;

  /// Documents are not deleted while the partition's time is further ahead of the settled time.
  private static final long MAX_AHEAD_MS = 60_000;

  private final int self;
  private final TrustedClock clock;
  private final Membership membership;
  private final Provider<BrokerClient> brokers;
  private final OperatorLog operatorLog;
  private final DocumentCopies copies;
  private final EngineTurns turns;
  private final Sequencer sequencer;
  private final LeaderCommands ownCommands;
  private final DocumentReconciler keeper;
  private final AtomicBoolean isExpiring = new AtomicBoolean();

  /// This field and the next are written by the thread that applies entries.
  private volatile long revision;

  private long backupId;

  /// The revision at which a replica that started without its log had caught up; [Long#MAX_VALUE]
  /// until then, and 0 for any other replica.
  private volatile long caughtUpRevision;

  /// The documents at the last backup mark; `null` if there were none, or the backup has taken
  /// them.
  private volatile @Nullable DocumentListing marked;

  public ReplicaDocuments(
      DocumentCopies copies,
      int self,
      TrustedClock clock,
      Scheduler scheduler,
      Membership membership,
      Provider<BrokerClient> brokers,
      OperatorLog operatorLog,
      EngineTurns turns,
      Sequencer sequencer,
      LeaderCommands ownCommands) {
    this.self = self;
    this.clock = clock;
    this.membership = membership;
    this.brokers = brokers;
    this.operatorLog = operatorLog;
    this.copies = copies;
    this.turns = turns;
    this.sequencer = sequencer;
    this.ownCommands = ownCommands;
    var fetches = new DocumentFetches(copies, this::peers, brokers::get, clock);
    keeper =
        new DocumentReconciler(
            this,
            copies,
            fetches,
            task -> scheduler.runBlocking("documents", task),
            clock,
            operatorLog);
  }

  /// Makes this the replica that answers for the broker's copies.
  public ReplicaDocuments register() {
    copies.heldBy(this);
    return this;
  }

  private List<Broker> peers() {
    return membership.topology().holdersOf(Document.PARTITION).stream()
        .filter(broker -> broker.nodeId() != self)
        .toList();
  }

  private <T> T read(Function<DocumentTable, T> look) {
    return turns.read(engine -> look.apply(engine.state().documents()));
  }

  /// Called after each applied entry with the engine's lock held, before a backup is started for
  /// it.
  public void applied(State state, Withheld withheld) {
    long now = state.documents().revision();
    if (state.backupMark().backupId() != backupId) {
      backupId = state.backupMark().backupId();
      DocumentListing listing =
          now == 0 || !sequencer.isLeading() ? null : state.documents().listing();
      withheld.add(() -> marked = listing);
    }
    if (now == revision) return;
    revision = now;
    withheld.add(() -> keeper.committed(now));
  }

  /// Called after a snapshot has replaced the state.
  public void restored() {
    turns.inTurn(
        () -> {
          State state = turns.engine().state();
          backupId = state.backupMark().backupId();
          revision = state.documents().revision();
          if (revision != 0) keeper.committed(revision);
        });
  }

  /// To be called when the log is open, and then regularly.
  ///
  /// @param isCatchingUp whether the replica started without its log, and still lacks a part of it
  public void followCatchUp(boolean isCatchingUp) {
    if (isCatchingUp) caughtUpRevision = Long.MAX_VALUE;
    else if (caughtUpRevision == Long.MAX_VALUE) caughtUpRevision = revision;
  }

  /// Until the files of this revision are checked, the broker may lack any number of them.
  long revisionToFetch() {
    return Math.min(caughtUpRevision, revision);
  }

  void wake() {
    keeper.wake();
  }

  public void close() {
    keeper.stop();
    copies.heldBy(null);
  }

  @Override
  public DocumentListing listing() {
    return read(DocumentTable::listing);
  }

  @Override
  public long expire() {
    long atMs = read(DocumentTable::nextExpiryMs);
    if (atMs == DocumentMetadata.NEVER) return Long.MAX_VALUE;
    long nowMs = clock.nowMs();
    if (atMs > nowMs) return atMs - nowMs;
    // The command deletes by the partition's time.
    if (Math.max(nowMs, turns.read(Engine::nowMs)) - clock.settledMs() > MAX_AHEAD_MS) return 0;
    if (sequencer.isLeading() && isExpiring.compareAndSet(false, true))
      ownCommands.propose(new ExpireDocuments(), _ -> isExpiring.set(false));
    return 0;
  }

  // ---- queries

  Reply find(FindDocument wanted) {
    long nowMs = clock.nowMs();
    return ofLeader(
        table ->
            new QueryResult.DocumentFound(table.find(wanted.documentId(), nowMs), table.linkKey()));
  }

  Reply find(FindOrigins wanted) {
    long nowMs = clock.nowMs();
    return ofLeader(
        table -> {
          var unknown = new ArrayList<Long>();
          var gone = new ArrayList<Long>();
          for (OriginFile file : wanted.files()) {
            Document document = table.find(file.documentId(), nowMs);
            if (!table.isTaken(file.fingerprint())) unknown.add(file.fingerprint());
            else if (document == null || !document.comesFrom(file.fingerprint()))
              gone.add(file.fingerprint());
          }
          return new QueryResult.OriginsFound(unknown, gone);
        });
  }

  /// Confirms the leadership first: an isolated leader lacks the changes of its successor.
  private Reply ofLeader(Function<DocumentTable, PartitionResponse> look) {
    boolean isLeading = sequencer.confirmLead().toCompletableFuture().join();
    return isLeading ? new Reply.Answered(read(look)) : sequencer.notLeader();
  }

  Reply count(CountMissingContents wanted) {
    DocumentListing listing = listing();
    if (listing.revision() < wanted.revision())
      return new Reply.Answered(new Rejection(Rejection.Reason.INVALID_STATE, "its log is behind"));
    List<Integer> sources = wanted.nodeIds().stream().filter(id -> id != self).toList();
    try {
      return new Reply.Answered(new Answer.Done(keeper.countMissing(listing, sources)));
    } catch (IOException e) {
      copies.diskFailed(e);
      return new Reply.Refused(Reply.Reason.INTERNAL, "its disk failed: " + e, -1);
    }
  }

  /// Checks whether the remaining replicas have all documents, so that a replica may leave. Blocks
  /// until they answer.
  ///
  /// @param staying the node IDs of the live replicas that remain
  /// @param sources the node IDs of all live replicas
  /// @return what to wait for, as text for operators; `null` if no document is missing
  public @Nullable String awaitCopies(List<Integer> staying, List<Integer> sources) {
    var request = new CountMissingContents(read(DocumentTable::revision), sources);
    if (request.revision() == 0) return null;
    for (int nodeId : staying) {
      Broker broker = membership.topology().broker(nodeId);
      if (broker == null) return "broker %d to be up".formatted(nodeId);
      var reply = new CompletableFuture<Reply>();
      brokers.get().send(broker, Document.PARTITION, request, ANSWER_MS, reply::complete);
      if (!(reply.join() instanceof Reply.Answered(Answer.Done(long missing))))
        return "broker %d to report which documents it has".formatted(nodeId);
      if (missing > 0) return "broker %d to fetch documents: %d".formatted(nodeId, missing);
    }
    return null;
  }

  // ---- backups

  /// Protects the documents of the last committed backup mark until they are copied. Does not
  /// block.
  BackupAddition.Held backup() {
    DocumentListing listing = marked;
    marked = null;
    if (listing == null) return _ -> {};
    DocumentReconciler.Hold hold = keeper.hold(listing);
    return new BackupAddition.Held() {
      @Override
      public void copyInto(Path directory) throws IOException {
        for (Document document : listing.documents()) copy(document, directory);
      }

      @Override
      public void close() {
        hold.close();
      }
    };
  }

  /// Reads the content of a document for the log shipping. Waits for the disk and other replicas.
  ///
  /// @return `null` if the document has been deleted, or no replica has a copy
  /// @throws IOException if a replica that may have a copy does not answer
  public DocumentFiles.@Nullable Source open(Content content) throws IOException {
    try {
      copies.files().check(content);
    } catch (DamagedContentException _) {
      if (listing().obsolete().test(content.name())
          || !keeper.secure(content, peers().stream().map(Broker::nodeId).toList())) return null;
    }
    return offset -> copies.files().read(content, offset, SHIPPED_PIECE_BYTES);
  }

  /// Skips a lost document with a warning, so that the other documents are still backed up.
  private void copy(Document document, Path directory) throws IOException {
    if (keeper.secure(document.content(), peers().stream().map(Broker::nodeId).toList())) {
      copies.files().copyInto(directory, document.content());
    } else {
      operatorLog.warn(
          "Expected document '%s' to be in a backup, but no reachable broker has an intact copy"
              .formatted(document.id()));
    }
  }
}
