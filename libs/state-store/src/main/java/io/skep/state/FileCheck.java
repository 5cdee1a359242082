package io.skep.state;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.zip.CRC32C;

/// Verifies a state file against its checksum, one piece at a time. Only one thread at a time may
/// call [#advance].
final class FileCheck {
  private static final int BUFFER_BYTES = 1 << 17;

  private final Path path;
  private final FileChannel channel;
  private final FileEntry entry;
  private final CRC32C crc = new CRC32C();
  private long position;
  private volatile boolean hasPassed;

  FileCheck(Path path, FileChannel channel, FileEntry entry) {
    this.path = path;
    this.channel = channel;
    this.entry = entry;
  }

  /// Whether this process knows that the whole file is intact. May be called from any thread.
  boolean hasPassed() {
    return hasPassed;
  }

  /// Marks the file as intact, because this process wrote it or a scan has read it to its end.
  void pass() {
    hasPassed = true;
  }

  /// Reads the next piece, unless the file has passed.
  ///
  /// @param maxBytes 0 or more
  /// @return how many bytes were read
  /// @throws IOException if the file is damaged; the message names it
  long advance(long maxBytes) throws IOException {
    if (hasPassed || maxBytes == 0) return 0;
    long summed = entry.length() - FileEntry.UNSUMMED_BYTES;
    long bytes = Math.min(maxBytes, summed - position);
    var buffer = ByteBuffer.allocate((int) Math.min(bytes, BUFFER_BYTES));
    for (long end = position + bytes; position < end; position += buffer.limit()) {
      buffer.clear().limit((int) Math.min(end - position, BUFFER_BYTES));
      if (channel.read(buffer, position) < 0)
        throw new IOException("'%s' is truncated after %d bytes".formatted(path, position));
      crc.update(buffer.flip());
    }
    if (position < summed) return bytes;
    if ((int) crc.getValue() != entry.checksum())
      throw new IOException("'%s' is damaged: the checksum of the file is wrong".formatted(path));
    pass();
    return bytes;
  }
}
