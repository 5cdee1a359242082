package io.skep.adapter.export.stream;

import java.nio.ByteBuffer;
import java.nio.file.Path;

/// One of the files that hold a partition's records.
final class Segment {
  /// The file name suffix, which follows the first position.
  static final String SUFFIX = ".records";

  /// The first bytes of a file: "SKEPREC1". They are followed by the last position of the previous
  /// file, so that a file lost in a crash is detected.
  static final long MAGIC = 0x534B_4550_5245_4331L;

  static final int HEADER_BYTES = 2 * Long.BYTES;

  final Path file;

  /// No record in the file has a lower position.
  final long firstPosition;

  /// How many bytes of the file readers may read.
  volatile long length;

  /// Whether the file has been deleted from the directory.
  volatile boolean isDeleted;

  volatile boolean isDamaged;

  Segment(Path file, long firstPosition, long length) {
    this.file = file;
    this.firstPosition = firstPosition;
    this.length = length;
  }

  /// @param before the last position of the previous file, or a lower one
  static ByteBuffer header(long before) {
    return ByteBuffer.allocate(HEADER_BYTES).putLong(MAGIC).putLong(before).flip();
  }

  static String name(long firstPosition) {
    return "%019d%s".formatted(firstPosition, SUFFIX);
  }
}
