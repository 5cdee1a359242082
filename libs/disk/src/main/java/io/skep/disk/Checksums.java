package io.skep.disk;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.CRC32C;

/// Checksums of files.
public final class Checksums {
  private static final int BUFFER_BYTES = 1 << 16;

  private Checksums() {}

  /// Computes the CRC-32C of a file's first `bytes` bytes.
  ///
  /// @throws EOFException if the file is shorter
  public static int of(Path file, long bytes) throws IOException {
    var crc = new CRC32C();
    var buffer = new byte[BUFFER_BYTES];
    try (InputStream in = Files.newInputStream(file)) {
      for (long left = bytes; left > 0; ) {
        int read = in.read(buffer, 0, (int) Math.min(left, BUFFER_BYTES));
        if (read < 0) throw new EOFException("'%s' ends too early".formatted(file));
        crc.update(buffer, 0, read);
        left -= read;
      }
    }
    return (int) crc.getValue();
  }
}
