package io.skep.adapter.history;

import io.skep.adapter.history.TurnQueue.Turn;
import io.skep.adapter.history.search.SearchThreads;
import io.skep.adapter.history.search.Searcher;
import io.skep.adapter.history.store.Database;
import io.skep.adapter.history.store.DatabaseCopy;
import io.skep.domain.engine.Event;
import io.skep.domain.search.Entity;
import io.skep.domain.search.ReadingCommand.CopyHistory;
import io.skep.port.out.Cancellation;
import io.skep.port.out.HistoryException;
import io.skep.port.out.HistoryFeed.Survey;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The index of one partition: a thread that writes what turns have done, and searches that wait
/// until it has.
final class PartitionIndex implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(PartitionIndex.class);

  /// How long what has happened is gathered before it is written. Much of it is over by then, and
  /// written once.
  private static final long GATHER_MS = 200;

  /// More than this is written without waiting for the rest.
  private static final int MOST_GATHERED = 50_000;

  /// How long the thread of an idle partition sleeps.
  private static final long IDLE_MS = 60_000;

  /// How long a partition waits for a disk that does not take its history.
  private static final long PATIENCE_MS = 5_000;

  private static final long SECURE_MS = 5_000;
  private static final Duration STOP = Duration.ofSeconds(10);

  private final int partitionId;
  private final Database database;
  private final HistorySettings settings;
  private final SearchThreads threads;
  private final SearcherPool searchers;
  private final DatabaseCopy copy;
  private final TurnQueue queue = new TurnQueue();

  private final List<Waiting> waiting = new ArrayList<>();
  private Thread thread;
  private boolean isOpen;
  private boolean isDurabilityWanted;

  /// Of the writing thread.
  private boolean isUntidy;

  private HistoryException failure;
  private volatile boolean isClosing;
  private volatile boolean hasFailed;

  /// Everything up to here is written.
  private volatile long indexed;

  /// The time of the last turn that was not given to the writing thread, as it changed nothing. Set
  /// before [#indexed].
  private volatile long passedMs;

  /// The last turn that was given. Of the partition's thread.
  private long given;

  /// What a search asks.
  @FunctionalInterface
  interface Question<T> {
    T ask(Searcher searcher) throws SQLException;
  }

  private record Waiting(long position, boolean durable, CompletableFuture<Void> ready) {}

  PartitionIndex(
      int partitionId, Database database, HistorySettings settings, SearchThreads threads) {
    this.settings = settings;
    this.partitionId = partitionId;
    this.database = database;
    this.threads = threads;
    this.searchers = new SearcherPool(database);
    this.copy = new DatabaseCopy(database);
  }

  void startAfter(long position, Survey now) {
    given = position;
    add(new Turn(position, 0, List.of(), now));
    if (!database.exists()) start();
  }

  void accept(long position, long timeMs, List<Event> events) {
    if (hasFailed) return;
    // Refused commands change nothing. If all else is written, so are they.
    if (events.isEmpty() && indexed == given && isNobodyWaiting()) {
      given = position;
      passedMs = timeMs;
      indexed = position;
      return;
    }
    given = position;
    add(new Turn(position, timeMs, events, null));
    if (thread == null) start();
  }

  /// If the disk cannot keep up, the partition waits for it; if it hangs, the partition goes on and
  /// the history does not.
  private void add(Turn turn) {
    try {
      if (!queue.add(turn, PATIENCE_MS))
        fail(
            new IOException(
                "the disk has taken nothing for %d seconds".formatted(PATIENCE_MS / 1_000)));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private synchronized boolean isNobodyWaiting() {
    return waiting.isEmpty();
  }

  private synchronized void start() {
    if (thread == null && !isClosing)
      thread = Thread.ofPlatform().daemon().name("history-" + partitionId).start(this::run);
  }

  long indexedPosition() {
    return indexed;
  }

  /// Asks what cannot be cancelled.
  private <T> CompletionStage<T> ask(long position, Question<T> question) {
    return ask(position, threads::run, new Cancellation(), question);
  }

  /// Asks once everything up to a position is written.
  ///
  /// @param lane see [SearchThreads#lane]
  <T> CompletionStage<T> ask(
      long position, Executor lane, Cancellation cancellation, Question<T> question) {
    return when(position, false)
        .thenCompose(
            _ -> {
              var answer = new CompletableFuture<T>();
              lane.execute(() -> answer(question, cancellation, answer));
              return answer;
            });
  }

  private <T> void answer(
      Question<T> question, Cancellation cancellation, CompletableFuture<T> answer) {
    try {
      answer.complete(searchers.use(cancellation, question));
    } catch (SQLException | RuntimeException e) {
      answer.completeExceptionally(
          cancellation.isCancelled() ? HistoryException.cancelled() : told(e));
    }
  }

  private HistoryException told(Exception e) {
    if (e instanceof HistoryException told) return told;
    return new HistoryException(
        "Expected to search the history of partition %d, but: %s"
            .formatted(partitionId, e.getMessage()),
        e);
  }

  /// See [io.skep.port.out.HistoryFeed#give].
  CompletionStage<byte[]> give(CopyHistory wanted, long position, int maxBytes) {
    return ask(
        wanted.offset() == 0 ? position : 0,
        _ -> {
          try {
            return copy.read(wanted.copyId(), wanted.offset(), maxBytes);
          } catch (IOException e) {
            throw new UncheckedIOException(e);
          }
        });
  }

  /// Completes once everything up to a position is written.
  private CompletableFuture<Void> when(long position, boolean durable) {
    var ready = new CompletableFuture<Void>();
    synchronized (this) {
      if (failure != null) return CompletableFuture.failedFuture(failure);
      if (isOpen && !durable && position <= indexed) return CompletableFuture.completedFuture(null);
      waiting.add(new Waiting(position, durable, ready));
      isDurabilityWanted |= durable;
      start();
    }
    queue.hurry();
    return ready;
  }

  void secure(long position) {
    // Nothing has come since the last checkpoint, from which the partition has started.
    if (thread == null) return;
    try {
      when(position, true).get(SECURE_MS, TimeUnit.MILLISECONDS);
    } catch (TimeoutException | ExecutionException e) {
      LOG.warn(
          "Expected the history of partition {} to be on the disk up to position {}, but: {}. If the broker ends before it is, the history is built anew",
          partitionId,
          position,
          e.toString());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void run() {
    try (var writer = new IndexWriter(partitionId, database, settings)) {
      synchronized (this) {
        isOpen = true;
      }
      while (!isClosing && !hasFailed) {
        gather(writer);
        if (writer.isIncomplete()) writer.survey();
        write(writer);
        isUntidy = writer.tidy();
      }
      if (hasFailed) return;
      gather(writer);
      write(writer);
    } catch (SQLException | IOException | RuntimeException e) {
      fail(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /// Takes turns until it is time to write.
  private void gather(IndexWriter writer) throws InterruptedException, SQLException {
    long endNanos = System.nanoTime() + GATHER_MS * 1_000_000;
    do {
      boolean isIdle = writer.isClean() && isNobodyWaiting() && !isUntidy && !writer.isIncomplete();
      long leftMs = Math.max(1, (endNanos - System.nanoTime()) / 1_000_000);
      if (writer.isIncomplete()) leftMs = 1;
      for (Turn turn : queue.take(isIdle && !isClosing ? IDLE_MS : leftMs, isIdle))
        writer.take(turn);
      if (isIdle) endNanos = System.nanoTime() + GATHER_MS * 1_000_000;
    } while (System.nanoTime() < endNanos
        && writer.size() < MOST_GATHERED
        && isNobodyWaiting()
        && !writer.isIncomplete()
        && !isClosing);
  }

  private void write(IndexWriter writer) throws SQLException {
    boolean durably;
    synchronized (this) {
      durably = isDurabilityWanted;
      isDurabilityWanted = false;
    }
    // Refused commands are not given to the writer, but a checkpoint may be behind them.
    writer.passOver(indexed, passedMs);
    writer.write(durably);
    // The partition's thread may have gone further, with nothing to be written.
    if (!writer.isIncomplete() && writer.seen() > indexed) indexed = writer.seen();
    release(durably, writer.isIncomplete());
  }

  void readEach(Entity entity, String column, Collection<Long> keys, Searcher.Taker taker)
      throws SQLException {
    searchers.use(
        searcher -> {
          searcher.each(entity, column, keys, taker);
          return null;
        });
  }

  /// Lets those go on whose position is written.
  ///
  /// @param incomplete whether the index would be built anew in any case, so that no checkpoint
  ///   needs to wait
  private void release(boolean durably, boolean incomplete) {
    var ready = new ArrayList<Waiting>();
    synchronized (this) {
      for (Waiting each : waiting)
        if (each.durable
            ? incomplete || (durably && each.position <= indexed)
            : each.position <= indexed) ready.add(each);
      waiting.removeAll(ready);
    }
    for (Waiting each : ready) each.ready.complete(null);
  }

  private void fail(Exception cause) {
    LOG.error(
        "Expected to write the history of partition {} to '{}', but: {}. It goes on when the broker is restarted, with what runs then",
        partitionId,
        database,
        cause.getMessage(),
        cause);
    hasFailed = true;
    queue.clear();
    List<Waiting> all;
    synchronized (this) {
      failure =
          new HistoryException(
              "Expected the history of partition %d, but it cannot be written: %s"
                  .formatted(partitionId, cause.getMessage()),
              cause);
      all = List.copyOf(waiting);
      waiting.clear();
    }
    for (Waiting each : all) each.ready.completeExceptionally(failure);
  }

  @Override
  public void close() {
    isClosing = true;
    queue.hurry();
    Thread writing = thread;
    try {
      if (writing != null && !writing.join(STOP))
        LOG.warn(
            "Expected the disk to take the history of partition {}, but it does not", partitionId);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    searchers.close();
  }
}
