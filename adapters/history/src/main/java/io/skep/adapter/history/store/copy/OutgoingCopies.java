package io.skep.adapter.history.store.copy;

import static java.util.Objects.requireNonNull;

import io.skep.adapter.history.store.Database;
import io.skep.domain.protocol.PeerCall.CopyHistory;
import io.skep.port.out.history.HistoryFeed;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;

/// The copies of a database that other brokers are fetching. A copy never changes, so any piece can
/// be read again. For one thread at a time, except [#hasBefore].
final class OutgoingCopies {
  private static final int MOST_AT_ONCE = 4;

  /// A new copy evicts copies that were idle this long, because their receiver probably restarted.
  private static final Duration REPLACED_AFTER = Duration.ofMinutes(1);

  private final Database database;
  private final LongSupplier nanoTime;
  private final Map<Long, Copy> copies = new ConcurrentHashMap<>();

  private static final class Copy {
    /// The copy is complete at least up to this position.
    final long position;

    final OutgoingCopy content;
    long readAtNanos;

    /// False once the end was read. The entry stays, because that response can be lost.
    volatile boolean hasFile = true;

    Copy(long position, OutgoingCopy content) {
      this.content = content;
      this.position = position;
    }
  }

  OutgoingCopies(Database database, LongSupplier nanoTime) {
    this.database = database;
    this.nanoTime = nanoTime;
  }

  /// See [DatabaseCopies#read].
  byte[] read(CopyHistory wanted, long position, int maxBytes) throws IOException, SQLException {
    long offset = wanted.offset();
    Copy copy = copies.get(wanted.copyId());
    if (copy == null && offset == 0) copy = make(wanted, position);
    if (copy == null || (!copy.hasFile && offset != copy.content.length()))
      throw new IOException("the copy in progress no longer exists");
    copy.readAtNanos = nanoTime.getAsLong();
    if (offset != copy.content.length()) return copy.content.read(offset, maxBytes);
    copy.content.delete();
    copy.hasFile = false;
    return new byte[0];
  }

  private Database fileOf(long copyId) {
    return database.sibling(".copy-" + Long.toHexString(copyId));
  }

  private Copy make(CopyHistory wanted, long position) throws IOException, SQLException {
    long copyId = wanted.copyId();
    deleteIdleFor(REPLACED_AFTER);
    long running = copies.values().stream().filter(each -> each.hasFile).count();
    if (running >= MOST_AT_ONCE)
      throw new IOException("%d copies are already in progress".formatted(running));
    var copy = new Copy(position, new OutgoingCopy(database, fileOf(copyId)));
    // Register the copy first: an erasure must wait for the file as soon as it has any content.
    copies.put(copyId, copy);
    long start = nanoTime.getAsLong();
    try {
      copy.content.make(wanted);
    } catch (IOException | SQLException | RuntimeException e) {
      delete(copyId);
      throw e;
    } finally {
      // The other copies could not be read meanwhile.
      long busyNanos = nanoTime.getAsLong() - start;
      for (Copy each : copies.values()) each.readAtNanos += busyNanos;
    }
    return copy;
  }

  private void delete(long copyId) throws IOException {
    requireNonNull(copies.get(copyId)).content.delete();
    copies.remove(copyId);
  }

  private void deleteIdleFor(Duration idle) throws IOException {
    long now = nanoTime.getAsLong();
    for (var each : copies.entrySet())
      if (now - each.getValue().readAtNanos >= idle.toNanos()) delete(each.getKey());
  }

  /// See [DatabaseCopies#deleteAbandoned].
  boolean deleteAbandoned() throws IOException {
    deleteIdleFor(HistoryFeed.COPY_PATIENCE);
    return !copies.isEmpty();
  }

  /// See [DatabaseCopies#hasOutgoingBefore].
  boolean hasBefore(long position) {
    return copies.values().stream().anyMatch(copy -> copy.hasFile && copy.position < position);
  }

  void deleteAll() throws IOException {
    for (long copyId : copies.keySet()) delete(copyId);
  }
}
