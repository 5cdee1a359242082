package io.skep.state.delta;

import io.skep.state.delta.Inventory.Entry;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.BitSet;
import java.util.Queue;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/// The follower's side of the [DeltaProtocol], from the comparison to the verified result.
final class DeltaReceiver {
  private final Fingerprints fingerprints;
  private final DeltaFiles files;
  private final long maxRecordBytes;

  /// Ahead of [#unsettled] by the ranges of one request. A range of the leader may contain any
  /// number of this replica's keys, so they are read twice rather than held.
  private final Inventory.Cursor uncompared;

  private final Inventory.Cursor unsettled;
  private final Queue<Wanted> wanted = new ArrayDeque<>();

  /// The record whose bytes are arriving.
  private byte @Nullable [] arriving;

  private int arrivedBytes;

  private long count;
  private long sum;
  private boolean isFinished;

  private record Wanted(long key, long fingerprint) {}

  DeltaReceiver(
      Inventory inventory, Fingerprints fingerprints, DeltaFiles files, long maxRecordBytes)
      throws IOException {
    this.fingerprints = fingerprints;
    this.files = files;
    this.maxRecordBytes = maxRecordBytes;
    uncompared = inventory.cursor();
    unsettled = inventory.cursor();
  }

  /// Whether the files have exactly the leader's records.
  boolean isFinished() {
    return isFinished;
  }

  /// @param in the content of a request
  /// @throws IOException if the transfer cannot continue
  byte[] answer(byte type, ByteBuffer in, BooleanSupplier cancelled) throws IOException {
    if (isFinished || (type == DeltaProtocol.RECORDS) == wanted.isEmpty())
      throw new IOException("request type %d is out of order".formatted(type));
    var bits = new BitSet();
    switch (type) {
      case DeltaProtocol.COMPARE -> compare(in, bits, cancelled);
      case DeltaProtocol.LIST -> list(in, bits, cancelled);
      case DeltaProtocol.RECORDS -> receive(in);
      case DeltaProtocol.FINISH -> finish(in.getLong(), in.getLong(), cancelled);
      default -> throw new IOException("request type %d is unknown".formatted(type));
    }
    return bits.toByteArray();
  }

  private void compare(ByteBuffer in, BitSet differing, BooleanSupplier cancelled)
      throws IOException {
    for (int range = 0; in.hasRemaining(); range++) {
      long lastKey = in.getLong();
      long rangeSum = 0;
      for (Entry own; (own = next(uncompared, lastKey, cancelled)) != null; )
        rangeSum += own.fingerprint();
      differing.set(range, rangeSum != in.getLong());
    }
  }

  private void list(ByteBuffer in, BitSet lacking, BooleanSupplier cancelled) throws IOException {
    for (int listed = 0; in.hasRemaining(); ) {
      long lastKey = in.getLong();
      int records = in.get();
      if (records == 0)
        for (Entry own; (own = next(unsettled, lastKey, cancelled)) != null; ) keep(own);
      for (int i = 0; i < records; i++)
        lacking.set(listed++, !settle(in.getLong(), in.getLong(), cancelled));
    }
  }

  /// Advances to the key of one of the leader's records, and drops this replica's records before
  /// it.
  ///
  /// @return whether this replica has the leader's record
  private boolean settle(long key, long fingerprint, BooleanSupplier cancelled) throws IOException {
    for (Entry own; (own = next(unsettled, key, cancelled)) != null; ) {
      if (own.key() != key) {
        files.drop(own.key());
      } else if (own.fingerprint() == fingerprint) {
        keep(own);
        return true;
      }
    }
    wanted.add(new Wanted(key, fingerprint));
    return false;
  }

  private void keep(Entry own) throws IOException {
    files.keep(own);
    count++;
    sum += own.fingerprint();
  }

  private void receive(ByteBuffer in) throws IOException {
    while (in.hasRemaining()) {
      if (arriving == null) arriving = allocate(in.getInt());
      int length = Math.min(arriving.length - arrivedBytes, in.remaining());
      in.get(arriving, arrivedBytes, length);
      arrivedBytes += length;
      if (arrivedBytes < arriving.length) return;
      add(wanted.remove(), arriving);
      arriving = null;
      arrivedBytes = 0;
    }
  }

  private byte[] allocate(int length) throws IOException {
    if (length < 0 || length > maxRecordBytes)
      throw new IOException("a record has a length of %d bytes".formatted(length));
    return new byte[length];
  }

  private void add(Wanted expected, byte[] bytes) throws IOException {
    if (fingerprints.of(expected.key(), bytes) != expected.fingerprint())
      throw new IOException("record %d arrived damaged".formatted(expected.key()));
    files.add(expected.key(), bytes);
    count++;
    sum += expected.fingerprint();
  }

  private void finish(long leadersCount, long leadersSum, BooleanSupplier cancelled)
      throws IOException {
    for (Entry own; (own = next(unsettled, Long.MAX_VALUE, cancelled)) != null; )
      files.drop(own.key());
    if (count != leadersCount || sum != leadersSum)
      throw new IOException(
          "the resulting %d records differ from the leader's %d".formatted(count, leadersCount));
    files.flush();
    isFinished = true;
  }

  private static @Nullable Entry next(
      Inventory.Cursor cursor, long lastKey, BooleanSupplier cancelled) throws IOException {
    if (cancelled.getAsBoolean()) throw new InterruptedIOException("the transfer was canceled");
    return cursor.nextUpTo(lastKey);
  }
}
