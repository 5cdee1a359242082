package io.skep.partition.document;

import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.admin.document.Content;
import io.skep.domain.engine.admin.document.Document;
import io.skep.domain.protocol.DocumentRequest;
import io.skep.domain.protocol.DocumentRequest.CountMissingContents;
import io.skep.domain.protocol.DocumentRequest.FindDocument;
import io.skep.domain.protocol.DocumentRequest.FindOrigins;
import io.skep.domain.protocol.DocumentRequest.ReadContent;
import io.skep.domain.protocol.DocumentRequest.WriteContent;
import io.skep.domain.protocol.QueryResult;
import io.skep.port.in.DiskRoom;
import io.skep.port.in.document.DocumentReport;
import io.skep.port.in.document.DocumentSettings;
import io.skep.port.out.OperatorLog;
import io.skep.port.out.Reply;
import io.skep.port.out.backup.BackupAddition;
import io.skep.port.out.document.DamagedContentException;
import io.skep.port.out.document.DocumentFiles;
import java.io.IOException;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/// Manages this broker's copies of documents: writes and reads them in pieces for gateways and
/// other replicas, and tracks damaged copies and disk failures. Its methods block on the disk.
public final class DocumentCopies implements BackupAddition {
  private final DocumentFiles files;
  private final DiskRoom room;
  private final int pieceBytes;
  private final OperatorLog log;

  /// The names of damaged copies. Their files stay until an intact copy replaces them.
  private final Set<String> damaged = ConcurrentHashMap.newKeySet();

  private final AtomicLong damagedCount = new AtomicLong();
  private final AtomicLong diskFailures = new AtomicLong();
  private volatile String diskFailure = "";
  private volatile Stock stock = Stock.NONE;

  private volatile Round round = Round.NONE;

  /// `null` while this broker has no replica of the documents' partition.
  private volatile @Nullable ReplicaDocuments replica;

  /// See [DocumentReport].
  record Stock(int count, long bytes, int missing) {
    static final Stock NONE = new Stock(0, 0, 0);
  }

  /// The result of the last round of [DocumentReconciler].
  ///
  /// @param revision the revision of the documents that the round covered
  /// @param isComplete whether no live replica can provide any of the copies that are still missing
  record Round(long revision, boolean isComplete) {
    static final Round NONE = new Round(0, true);
  }

  DocumentCopies(DocumentFiles files, DiskRoom room, DocumentSettings settings, OperatorLog log) {
    this.files = files;
    this.room = room;
    this.pieceBytes = settings.pieceBytes();
    this.log = log;
  }

  public DocumentFiles files() {
    return files;
  }

  /// This broker's replica of the documents' partition, or `null` if it has none.
  public @Nullable ReplicaDocuments replica() {
    return replica;
  }

  /// @param replica `null` for none
  void heldBy(@Nullable ReplicaDocuments replica) {
    this.replica = replica;
    stock = Stock.NONE;
    round = Round.NONE;
  }

  /// Answers asynchronously on a virtual thread. Reading and writing pieces needs no replica,
  /// because a joining broker receives pieces before it has one.
  public void answer(DocumentRequest request, Reply.Listener listener) {
    Thread.startVirtualThread(
        () -> {
          Reply reply;
          try {
            reply = replyTo(request);
          } catch (RuntimeException e) {
            log.error("Failed to handle a " + request.getClass().getSimpleName(), e);
            reply =
                refused(
                    Reply.Reason.INTERNAL,
                    "Expected to handle the request, but an error occurred: " + e);
          }
          listener.onReply(reply);
        });
  }

  private Reply replyTo(DocumentRequest request) {
    ReplicaDocuments held = replica;
    return switch (request) {
      case WriteContent piece -> write(piece);
      case ReadContent wanted -> read(wanted);
      case FindDocument wanted -> held == null ? noReplica() : held.find(wanted);
      case FindOrigins wanted -> held == null ? noReplica() : held.find(wanted);
      case CountMissingContents wanted -> held == null ? noReplica() : held.count(wanted);
    };
  }

  private static Reply noReplica() {
    return refused(
        Reply.Reason.NOT_LEADER, "Expected this broker to hold the documents, but it does not");
  }

  private Reply write(WriteContent piece) {
    if (!room.isEnoughToReplicate())
      return refused(Reply.Reason.RESOURCE_EXHAUSTED, "its disk is full");
    try {
      files.append(piece.name(), piece.offset(), piece.bytes());
      if (!piece.hash().isEmpty())
        files.seal(new Content(piece.name(), piece.offset() + piece.bytes().length, piece.hash()));
      return new Reply.Answered(new Answer.Done(-1));
    } catch (DamagedContentException e) {
      return refused(Reply.Reason.INTERNAL, e.getMessage());
    } catch (IOException e) {
      diskFailed(e);
      return refused(Reply.Reason.INTERNAL, "its disk failed: " + e);
    }
  }

  private Reply read(ReadContent wanted) {
    Content content = wanted.content();
    try {
      if (wanted.isFirst()) files.check(content);
      return new Reply.Answered(
          new QueryResult.ContentRead(files.read(content, wanted.offset(), pieceBytes)));
    } catch (IOException e) {
      unreadable(content, e);
      return e instanceof DamagedContentException
          ? new Reply.Answered(new Rejection(Rejection.Reason.NOT_FOUND, e.getMessage()))
          : refused(Reply.Reason.INTERNAL, "its disk failed: " + e);
    }
  }

  private static Reply refused(Reply.Reason reason, @Nullable String message) {
    return new Reply.Refused(reason, message, -1);
  }

  /// Records that a copy cannot be read, and wakes the reconciler to fetch it again.
  void unreadable(Content content, IOException why) {
    if (!(why instanceof DamagedContentException)) diskFailed(why);
    boolean isThere = !(why instanceof DamagedContentException e && e.isMissing());
    if (isThere && damaged.add(content.name())) {
      damagedCount.incrementAndGet();
      log.warn("A copy of a document is damaged, and is not served: " + why.getMessage());
    }
    wakeKeeper();
  }

  boolean isDamaged(String name) {
    return damaged.contains(name);
  }

  /// Whether a copy counted as damaged, and is intact when it is read again.
  boolean hasRecovered(Content content) {
    if (!isDamaged(content.name())) return false;
    try {
      files.check(content);
    } catch (IOException _) {
      // The first failure has been reported.
      return false;
    }
    forgetDamage(content.name());
    log.info("The copy '%s' of a document can be read again".formatted(content.name()));
    return true;
  }

  /// Called after a damaged copy was replaced or deleted.
  void forgetDamage(String name) {
    damaged.remove(name);
  }

  boolean hasRoom() {
    return room.isEnoughToReplicate();
  }

  void diskFailed(IOException cause) {
    diskFailures.incrementAndGet();
    boolean isNew = diskFailure.isEmpty();
    diskFailure = cause.toString();
    if (!isNew) return;
    log.error("Failed to read or write document files because of a disk error", cause);
    wakeKeeper();
  }

  /// Whether the disk works. Tests the disk again if it has failed before.
  boolean probeDisk() {
    if (diskFailure.isEmpty()) return true;
    try {
      files.probe();
    } catch (IOException e) {
      diskFailure = e.toString();
      return false;
    }
    diskFailure = "";
    log.info("The disk that stores documents is working again");
    return true;
  }

  private void wakeKeeper() {
    ReplicaDocuments held = replica;
    if (held != null) held.wake();
  }

  void counted(Stock stock) {
    this.stock = stock;
  }

  void ended(Round last) {
    round = last;
  }

  private boolean isFetching() {
    Round last = round;
    ReplicaDocuments held = replica;
    return !last.isComplete() || (held != null && last.revision() < held.revisionToFetch());
  }

  public DocumentReport report() {
    Stock now = stock;
    return new DocumentReport(
        now.count(),
        now.bytes(),
        now.missing(),
        isFetching(),
        damagedCount.get(),
        diskFailures.get(),
        diskFailure);
  }

  @Override
  public String directory() {
    return DocumentFiles.DIRECTORY;
  }

  @Override
  public Held at(int partitionId, long position) {
    ReplicaDocuments held = replica;
    if (partitionId != Document.PARTITION) return _ -> {};
    if (held != null) return held.backup();
    return _ -> {
      throw new IOException("the replica with the documents was closed");
    };
  }

  /// Deletes all copies, after the documents' partition has moved away from this broker.
  public void deleteAll() throws IOException {
    for (String name : files.list().keySet()) files.delete(name);
    damaged.clear();
    diskFailure = "";
  }
}
