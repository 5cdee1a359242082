package io.skep.state;

import io.skep.disk.Disk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Collection;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.zip.CRC32C;

/// Verifies and syncs the state files that a leader sends before their manifest has arrived, and
/// remembers which of them are complete.
final class ReceivedFiles {
  private static final int BUFFER_BYTES = 1 << 18;

  /// The size of the checksum and the magic number at the end of a file.
  private static final int UNSUMMED_BYTES = 4 + 8;

  private final Disk disk;
  private final Set<Path> whole = ConcurrentHashMap.newKeySet();

  ReceivedFiles(Disk disk) {
    this.disk = disk;
  }

  /// Verifies and syncs the state files in a directory. Skips incomplete or damaged files, because
  /// only the code that reads the manifest can say what is wrong with them.
  void inspect(Path directory) throws IOException {
    try (var files = Files.list(directory)) {
      for (Path file : files.filter(file -> FileEntry.sequence(file) >= 0).toList()) {
        if (!whole.contains(file) && isWhole(file)) {
          sync(file);
          whole.add(file);
        }
      }
    }
  }

  private static boolean isWhole(Path file) throws IOException {
    var crc = new CRC32C();
    var buffer = ByteBuffer.allocate(BUFFER_BYTES);
    try (var channel = FileChannel.open(file, StandardOpenOption.READ)) {
      long left = channel.size() - UNSUMMED_BYTES;
      if (left < 0) return false;
      while (left > 0) {
        buffer.clear().limit((int) Math.min(left, BUFFER_BYTES));
        if (channel.read(buffer) < 0) return false;
        left -= buffer.position();
        crc.update(buffer.flip());
      }
      buffer.clear().limit(4);
      while (buffer.hasRemaining()) if (channel.read(buffer) < 0) return false;
    }
    return buffer.flip().getInt() == (int) crc.getValue();
  }

  void trust(Collection<Path> files) {
    whole.addAll(files);
  }

  boolean isKnownToBeWhole(Path file) {
    return whole.contains(file);
  }

  void sync(Path file) throws IOException {
    try (var channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
      disk.sync(channel);
    }
  }

  void clear() {
    whole.clear();
  }
}
