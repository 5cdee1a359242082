package io.skep.state.delta;

import io.skep.state.FileEntry;
import io.skep.state.Manifest;
import io.skep.state.SnapshotName;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/// The requests by which a leader sends a follower the records that it lacks (ADR 74).
///
/// A request starts with its type (1 byte) and the ID of the transfer (8), which is also the salt
/// of the [Fingerprints]. Numbers are big-endian, and bits are ordered as in [java.util.BitSet].
/// The follower refuses a type that it does not know, and then gets all files.
final class DeltaProtocol {
  static final int HEADER_BYTES = 1 + 8;

  /// Carries an [Offer].
  static final byte BEGIN = 1;

  /// The follower reads its files, while the leader reads its own.
  static final byte SCAN = 2;

  /// Consecutive ranges of keys: the last key (8) and the sum of the fingerprints (8) of each. The
  /// response has a bit for each range that differs.
  static final byte COMPARE = 3;

  /// The same ranges: the last key (8), a count (1) that is 0 if the range does not differ, and
  /// that many keys (8) with fingerprints (8). The response has a bit for each listed record that
  /// the follower lacks.
  static final byte LIST = 4;

  /// A piece of the records that the follower lacks, in order: length (4) and bytes of each. A
  /// record may continue in the next request.
  static final byte RECORDS = 5;

  /// The number of all live records (8), and the sum of their fingerprints (8).
  static final byte FINISH = 6;

  private DeltaProtocol() {}

  static ByteBuffer request(byte type, long id, int contentBytes) {
    return ByteBuffer.allocate(HEADER_BYTES + contentBytes).put(type).putLong(id);
  }

  /// The snapshot that a leader wants to send.
  ///
  /// @param filesChecksum identifies the leader's files
  /// @param records in those files, including obsolete ones
  /// @param bytes of those files
  /// @param erasedIndex of the leader's last erasure, -1 if there was none
  record Offer(SnapshotName name, int filesChecksum, long records, long bytes, long erasedIndex) {
    static final int BYTES = 8 + 8 + 4 + 8 + 8 + 8;

    static Offer of(Manifest manifest, long erasedIndex) {
      return new Offer(
          manifest.name(),
          checksumOf(manifest),
          manifest.files().stream().mapToLong(FileEntry::records).sum(),
          manifest.files().stream().mapToLong(FileEntry::length).sum(),
          erasedIndex);
    }

    private static int checksumOf(Manifest manifest) {
      var entries = ByteBuffer.allocate(manifest.files().size() * FileEntry.BYTES);
      for (FileEntry file : manifest.files()) file.encode(entries);
      var crc = new CRC32C();
      crc.update(entries.flip());
      return (int) crc.getValue();
    }

    boolean isOf(Manifest manifest) {
      return name.equals(manifest.name()) && filesChecksum == checksumOf(manifest);
    }

    ByteBuffer encode(ByteBuffer out) {
      out.putLong(name.term()).putLong(name.index()).putInt(filesChecksum);
      return out.putLong(records).putLong(bytes).putLong(erasedIndex);
    }

    static Offer decode(ByteBuffer in) {
      var name = new SnapshotName(in.getLong(), in.getLong());
      return new Offer(name, in.getInt(), in.getLong(), in.getLong(), in.getLong());
    }
  }
}
