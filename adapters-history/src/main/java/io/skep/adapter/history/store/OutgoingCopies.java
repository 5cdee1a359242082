package io.skep.adapter.history.store;

import io.skep.port.out.history.HistoryFeed;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;

/// The copies of a database that other brokers are fetching. A copy never changes, so any piece can
/// be read again. For one thread at a time, except [#hasBefore].
final class OutgoingCopies {
  private static final int MOST_AT_ONCE = 4;

  /// A new copy replaces those that were idle for so long: their receiver has probably restarted.
  private static final Duration REPLACED_AFTER = Duration.ofMinutes(1);

  private final Database database;
  private final LongSupplier nanoTime;
  private final Map<Long, Copy> copies = new ConcurrentHashMap<>();

  private static final class Copy {
    /// The copy has everything up to here at least.
    final long position;

    long length;
    long readAtNanos;

    /// False once the end was read. The entry stays, because that response can be lost.
    volatile boolean hasFile = true;

    Copy(long position) {
      this.position = position;
    }
  }

  OutgoingCopies(Database database, LongSupplier nanoTime) {
    this.database = database;
    this.nanoTime = nanoTime;
  }

  /// See [DatabaseCopies#read].
  byte[] read(long copyId, long offset, long position, int maxBytes)
      throws IOException, SQLException {
    Copy copy = copies.get(copyId);
    if (copy == null && offset == 0) copy = make(copyId, position);
    if (copy == null || (!copy.hasFile && offset != copy.length))
      throw new IOException("the copy in progress no longer exists");
    copy.readAtNanos = nanoTime.getAsLong();
    if (offset == copy.length) {
      fileOf(copyId).delete();
      copy.hasFile = false;
      return new byte[0];
    }
    try (InputStream in = Files.newInputStream(fileOf(copyId).file())) {
      in.skipNBytes(offset);
      return in.readNBytes(maxBytes);
    }
  }

  private Database fileOf(long copyId) {
    return database.sibling(".copy-" + Long.toHexString(copyId));
  }

  private Copy make(long copyId, long position) throws IOException, SQLException {
    deleteIdleFor(REPLACED_AFTER);
    long running = copies.values().stream().filter(each -> each.hasFile).count();
    if (running >= MOST_AT_ONCE)
      throw new IOException("%d copies are already in progress".formatted(running));
    var copy = new Copy(position);
    // An erasure has to wait for the file from its first byte on.
    copies.put(copyId, copy);
    long start = nanoTime.getAsLong();
    try {
      copy.length = write(fileOf(copyId));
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

  private long write(Database target) throws IOException, SQLException {
    target.delete();
    target.prepareFile();
    try (Connection connection = database.openForReading();
        PreparedStatement vacuum = connection.prepareStatement("VACUUM INTO ?")) {
      vacuum.setString(1, target.file().toString());
      vacuum.execute();
    }
    return Files.size(target.file());
  }

  private void delete(long copyId) throws IOException {
    fileOf(copyId).delete();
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

  /// The caller deletes the files.
  void forgetAll() {
    copies.clear();
  }
}
