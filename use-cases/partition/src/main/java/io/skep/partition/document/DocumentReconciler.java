package io.skep.partition.document;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.NANOSECONDS;

import io.skep.domain.engine.admin.document.Content;
import io.skep.domain.engine.admin.document.Document;
import io.skep.domain.engine.admin.document.DocumentListing;
import io.skep.port.out.Clock;
import io.skep.port.out.OperatorLog;
import io.skep.port.out.document.DamagedContentException;
import io.skep.port.out.document.DocumentFiles;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;

/// Keeps this broker's document files consistent with its replica's state: fetches missing or
/// damaged files, and deletes files that the state does not refer to. It works in rounds on its own
/// thread, which starts with the first document.
final class DocumentReconciler {
  /// The longest time between rounds, because files can also disappear without notice.
  private static final long LOOK_MS = 60_000;

  private static final long RETRY_MS = 1_000;

  /// Changes within this time are handled in one round.
  private static final long GATHER_MS = 100;

  /// A round lists all files. The pause after it is this multiple of the time that the listing
  /// took.
  private static final int REST_FACTOR = 10;

  /// The pause after reading damaged copies again is this multiple of the time that it took.
  private static final int RECHECK_FACTOR = 100;

  /// The longest that a round fetches before it reads the state again, so that deletions continue.
  private static final long FETCH_NANOS = 5_000_000_000L;

  private final Partition partition;
  private final DocumentCopies copies;
  private final DocumentFetches fetches;
  private final DocumentScrub scrub;
  private final Executor thread;
  private final Clock clock;
  private final OperatorLog log;
  private final Semaphore wakeUps = new Semaphore(0);
  private final AtomicBoolean isStarted = new AtomicBoolean();
  private final Set<Hold> holds = ConcurrentHashMap.newKeySet();
  private volatile boolean isStopped;
  private volatile long committedRevision;
  private long restMs;
  private long recheckNanos;

  /// The operations that the reconciler needs from its replica.
  interface Partition {
    /// The documents as of the last applied entry, which may not be committed yet.
    DocumentListing listing();

    /// Proposes the removal of expired documents if this replica is the leader.
    ///
    /// @return milliseconds until the next expiry; 0 or less if one is due
    long expire();
  }

  /// Keeps the files of some documents from being deleted.
  final class Hold implements AutoCloseable {
    private final DocumentListing listing;

    private Hold(DocumentListing listing) {
      this.listing = listing;
    }

    @Override
    public void close() {
      holds.remove(this);
      wake();
    }
  }

  /// @param thread runs the rounds until the reconciler is stopped
  DocumentReconciler(
      Partition partition,
      DocumentCopies copies,
      DocumentFetches fetches,
      Executor thread,
      Clock clock,
      OperatorLog log) {
    this.partition = partition;
    this.copies = copies;
    this.fetches = fetches;
    this.scrub = new DocumentScrub(copies, clock);
    this.thread = thread;
    this.clock = clock;
    this.log = log;
    recheckNanos = clock.nanoTime();
  }

  /// The state's documents are committed up to a revision.
  void committed(long revision) {
    committedRevision = revision;
    wake();
  }

  void wake() {
    if (isStopped) return;
    if (isStarted.compareAndSet(false, true)) thread.execute(this::run);
    else if (wakeUps.availablePermits() == 0) wakeUps.release();
  }

  /// Stops the reconciler. A running round ends after its current file.
  void stop() {
    isStopped = true;
    wakeUps.release();
  }

  private void run() {
    try {
      while (!isStopped) {
        Thread.sleep(Math.max(GATHER_MS, restMs));
        wakeUps.drainPermits();
        if (isStopped) return;
        var _ = wakeUps.tryAcquire(round(), MILLISECONDS);
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  /// Reconciles all files once.
  ///
  /// @return milliseconds until the next round is due
  long round() throws InterruptedException {
    try {
      long expiryMs = partition.expire();
      long dueMs = expiryMs <= 0 ? RETRY_MS : Math.min(expiryMs, LOOK_MS);
      boolean isDiskWell = copies.probeDisk();
      return reconcile() && isDiskWell ? dueMs : Math.min(dueMs, RETRY_MS);
    } catch (IOException e) {
      copies.diskFailed(e);
      restMs = RETRY_MS;
      return 0;
    } catch (RuntimeException e) {
      log.error("Failed to reconcile the document files", e);
      return LOOK_MS;
    }
  }

  /// @return whether nothing is left to do
  private boolean reconcile() throws IOException, InterruptedException {
    long startNanos = clock.nanoTime();
    DocumentListing listing = partition.listing();
    Map<String, Long> sizes = copies.files().list();
    List<Content> missing = missing(listing, sizes);
    restMs = REST_FACTOR * NANOSECONDS.toMillis(clock.nanoTime() - startNanos);
    recheck(missing);
    count(listing, missing.size());
    boolean isSwept = sweep(listing, sizes.keySet());
    List<Content> left = fetch(missing);
    count(listing, left.size());
    if (!isStopped)
      copies.ended(
          new DocumentCopies.Round(listing.revision(), left.stream().allMatch(fetches::isLost)));
    scrub.goOn(listing.documents());
    return isSwept && left.isEmpty();
  }

  /// Reads the copies that count as damaged again, and removes the intact ones from the list. The
  /// error may have been temporary, and there may be no other replica to fetch them from.
  private void recheck(List<Content> missing) {
    long startNanos = clock.nanoTime();
    if (startNanos - recheckNanos < 0) return;
    missing.removeIf(content -> !isStopped && copies.hasRecovered(content));
    long endNanos = clock.nanoTime();
    recheckNanos = endNanos + RECHECK_FACTOR * (endNanos - startNanos);
  }

  private void count(DocumentListing listing, int missing) {
    long bytes = listing.documents().stream().mapToLong(each -> each.content().size()).sum();
    if (!isStopped)
      copies.counted(new DocumentCopies.Stock(listing.documents().size(), bytes, missing));
  }

  private List<Content> missing(DocumentListing listing, Map<String, Long> sizes) {
    var missing = new ArrayList<Content>();
    for (Document document : listing.documents()) {
      Content content = document.content();
      long size = sizes.getOrDefault(content.name(), DocumentFiles.UNFINISHED);
      if (size == content.size() && !copies.isDamaged(content.name())) continue;
      missing.add(content);
      if (size == DocumentFiles.UNFINISHED || copies.isDamaged(content.name())) continue;
      copies.unreadable(
          content,
          new DamagedContentException(
              "Expected %d bytes in '%s', of document '%s', but there are %d"
                  .formatted(content.size(), content.name(), document.id(), size)));
    }
    return missing;
  }

  /// Deletes obsolete files. Returns false if that has to wait for a commit.
  private boolean sweep(DocumentListing listing, Set<String> names)
      throws IOException, InterruptedException {
    List<String> obsolete = names.stream().filter(listing.obsolete()).toList();
    if (obsolete.isEmpty()) return true;
    // A single replica applies before it syncs: a crash would bring back a document without bytes.
    if (committedRevision < listing.revision()) Thread.sleep(GATHER_MS);
    if (committedRevision < listing.revision()) return false;
    var held = new HashSet<String>();
    for (Hold hold : holds)
      for (Document document : hold.listing.documents()) held.add(document.content().name());
    for (String name : obsolete) {
      if (isStopped || held.contains(name)) continue;
      copies.files().delete(name);
      copies.forgetDamage(name);
    }
    return true;
  }

  /// Fetches missing contents, and returns those that are still missing.
  private List<Content> fetch(List<Content> missing) throws IOException {
    fetches.retain(missing);
    long startNanos = clock.nanoTime();
    var silent = new HashSet<Integer>();
    var fetched = new HashSet<String>();
    for (Content content : missing) {
      if (isStopped || !copies.hasRoom()) break;
      if (clock.nanoTime() - startNanos > FETCH_NANOS) {
        wake();
        break;
      }
      if (fetches.fetch(content, silent)) fetched.add(content.name());
    }
    return missing.stream().filter(content -> !fetched.contains(content.name())).toList();
  }

  /// How many contents are still to be fetched from some brokers. Waits for the disk.
  long countMissing(DocumentListing listing, List<Integer> sources) throws IOException {
    List<Content> missing = missing(listing, copies.files().list());
    if (!missing.isEmpty()) wake();
    return missing.stream().filter(each -> !fetches.isDeniedBy(each, sources)).count();
  }

  /// Protects the files of these documents from deletion until the hold is closed. Does not block.
  Hold hold(DocumentListing listing) {
    var hold = new Hold(listing);
    holds.add(hold);
    return hold;
  }

  /// Ensures that this broker has an intact copy. Blocks on the disk and on other replicas.
  ///
  /// @return false if the content is lost: no replica has a copy
  /// @throws IOException if a replica that may have a copy does not answer, or the disk fails
  boolean secure(Content content, List<Integer> others) throws IOException {
    try {
      copies.files().check(content);
      return true;
    } catch (IOException e) {
      copies.unreadable(content, e);
      if (fetches.fetch(content, new HashSet<>())) return true;
      if (e instanceof DamagedContentException && fetches.isDeniedBy(content, others)) return false;
      throw e;
    }
  }
}
