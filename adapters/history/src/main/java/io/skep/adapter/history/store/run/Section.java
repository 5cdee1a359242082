package io.skep.adapter.history.store.run;

import static java.util.Objects.requireNonNull;

import io.skep.adapter.history.sql.UncheckedSqlException;
import java.nio.ByteBuffer;
import java.sql.SQLException;
import java.util.function.Supplier;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/// A range of a [Run] that has a checksum. The system reads a mapped page from the disk again
/// whenever it has reclaimed it, so every use must verify what it reads. A lookup cannot afford
/// that for a whole slice. The first verification therefore keeps a checksum of each chunk in
/// memory, and later ones cover only the chunks that they need. Thread-safe.
final class Section {
  /// 1 kB, so the checksums take 0.4% of a run's size.
  private static final int CHUNK_BITS = 10;

  private static final int CHUNK_BYTES = 1 << CHUNK_BITS;

  /// [CRC32C] refuses a buffer whose mapping can be closed, so chunks are copied.
  private static final ThreadLocal<byte[]> CHUNK =
      ThreadLocal.withInitial(() -> new byte[CHUNK_BYTES]);

  private final ByteBuffer bytes;
  private final int at;
  private final int length;
  private final int checksum;
  private final Supplier<SQLException> damage;
  private volatile int @Nullable [] chunkChecksums;

  /// @param bytes of the whole run
  /// @param damage records that the run is damaged, and returns the exception to throw
  Section(ByteBuffer bytes, int at, int length, int checksum, Supplier<SQLException> damage) {
    this.bytes = bytes;
    this.at = at;
    this.length = length;
    this.checksum = checksum;
    this.damage = damage;
  }

  /// Verifies all of the section now, and returns its bytes.
  ///
  /// @throws UncheckedSqlException if it is damaged
  ByteBuffer verified() {
    var _ = verify();
    return bytes.slice(at, length);
  }

  private int[] verify() {
    var whole = new CRC32C();
    var checksums = new int[Math.ceilDiv(length, CHUNK_BYTES)];
    for (int i = 0; i < checksums.length; i++) checksums[i] = checksumOf(i, whole);
    if ((int) whole.getValue() != checksum) throw new UncheckedSqlException(damage.get());
    return checksums;
  }

  private int checksumOf(int chunk, @Nullable CRC32C whole) {
    byte[] copy = CHUNK.get();
    int size = Math.min(CHUNK_BYTES, length - (chunk << CHUNK_BITS));
    bytes.get(at + (chunk << CHUNK_BITS), copy, 0, size);
    var own = new CRC32C();
    own.update(copy, 0, size);
    if (whole != null) whole.update(copy, 0, size);
    return (int) own.getValue();
  }

  /// Begins one use of the section, such as a lookup or a scan.
  Reader reader() {
    if (!bytes.isDirect()) return new Reader(null);
    int[] known = chunkChecksums;
    if (known == null) {
      known = verify();
      chunkChecksums = known;
    }
    return new Reader(known);
  }

  /// Reads at offsets within the section, and verifies each chunk when it first needs it. Keep a
  /// reader only as long as that use lasts. Its methods throw [UncheckedSqlException] for damage.
  final class Reader {
    /// `null` for a run in memory.
    private final int @Nullable [] checksums;

    /// A bit for each chunk. A thread that misses another's write only repeats a check.
    private final long @Nullable [] verified;

    private Reader(int @Nullable [] checksums) {
      this.checksums = checksums;
      verified = checksums == null ? null : new long[Math.ceilDiv(checksums.length, Long.SIZE)];
    }

    private int verify(int offset, int count) {
      if (verified == null) return at + offset;
      int first = offset >> CHUNK_BITS;
      int last = (offset + count - 1) >> CHUNK_BITS;
      // A scan calls this for each cell, so the usual case has no loop.
      if (first != last || (verified[first >> 6] & 1L << first) == 0) verify(first, last, verified);
      return at + offset;
    }

    private void verify(int first, int last, long[] bits) {
      for (int chunk = first; chunk <= last; chunk++) {
        if ((bits[chunk >> 6] & 1L << chunk) != 0) continue;
        if (checksumOf(chunk, null) != requireNonNull(checksums)[chunk])
          throw new UncheckedSqlException(damage.get());
        bits[chunk >> 6] |= 1L << chunk;
      }
    }

    /// A range that is read often, without further checks.
    ByteBuffer range(int offset, int count) {
      return bytes.slice(verify(offset, count), count);
    }

    byte get(int offset) {
      return bytes.get(verify(offset, Byte.BYTES));
    }

    void get(int offset, byte[] into) {
      if (into.length > 0) bytes.get(verify(offset, into.length), into);
    }

    short getShort(int offset) {
      return bytes.getShort(verify(offset, Short.BYTES));
    }

    int getInt(int offset) {
      return bytes.getInt(verify(offset, Integer.BYTES));
    }

    long getLong(int offset) {
      return bytes.getLong(verify(offset, Long.BYTES));
    }
  }
}
