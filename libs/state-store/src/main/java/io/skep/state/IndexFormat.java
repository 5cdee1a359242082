package io.skep.state;

import java.nio.ByteBuffer;
import java.nio.file.Path;

/// The layout of an index file. It contains the index entries of one state file, so that a restore
/// need not decode the records, and can be rebuilt from that file. Numbers are big-endian.
///
/// For each record of the state file, in the same order: key (8 bytes), the record's length (4),
/// the entry's length (4), the entry. An empty entry means that the record has to be read.
///
/// Trailer: magic (8), format (4), the version of the entries (4), the state file's [FileEntry],
/// CRC-32C of everything before (4).
public final class IndexFormat {
  static final int ENTRY_HEADER_BYTES = 8 + 4 + 4;
  static final int CHECKSUM_BYTES = 4;
  static final int TRAILER_BYTES = 8 + 4 + 4 + FileEntry.BYTES + CHECKSUM_BYTES;

  /// The version of a checkpoint that provides no index entries.
  static final int NO_INDEX = 0;

  private static final long MAGIC = 0x534b4550_494e4458L; // SKEPINDX
  private static final int FORMAT = 1;

  private IndexFormat() {}

  /// Returns the path of a state file's index. Releases without indexes delete such files.
  public static Path of(Path stateFile) {
    return stateFile.resolveSibling(stateFile.getFileName() + ".index");
  }

  /// The trailer without its checksum.
  static ByteBuffer identity(int version, FileEntry stateFile) {
    var identity = ByteBuffer.allocate(TRAILER_BYTES - CHECKSUM_BYTES);
    stateFile.encode(identity.putLong(MAGIC).putInt(FORMAT).putInt(version));
    return identity.flip();
  }
}
