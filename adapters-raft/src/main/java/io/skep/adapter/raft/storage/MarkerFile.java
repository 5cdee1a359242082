package io.skep.adapter.raft.storage;

import io.skep.domain.encoding.CorruptStateException;
import io.skep.port.out.LogException;
import java.io.IOException;
import java.io.StringReader;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Base64;
import java.util.Map;
import java.util.Properties;
import java.util.UUID;
import java.util.function.Function;

/// Locks the file of a [BrokerMarker], and reads and writes its properties.
final class MarkerFile {
  private MarkerFile() {}

  static FileChannel lock(Path directory) throws IOException {
    var channel =
        FileChannel.open(
            directory.resolve("broker.lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    FileLock lock;
    try {
      lock = channel.tryLock();
    } catch (OverlappingFileLockException e) {
      lock = null;
    }
    if (lock != null) return channel;
    channel.close();
    throw new LogException(
        "Expected exclusive use of '%s', but a running broker uses it. Stop that broker, or give this one another data directory"
            .formatted(directory),
        null);
  }

  static Properties read(Path file) throws IOException {
    var found = new Properties();
    try {
      found.load(new StringReader(Files.readString(file)));
    } catch (IllegalArgumentException e) {
      throw new IOException(file + " is damaged: " + e.getMessage(), e);
    }
    return found;
  }

  /// Whether there are no logs, and the file is missing or has a property that is `false`.
  static boolean isUnused(Path file, String admitted, Path partitions) throws IOException {
    try (var logs = Files.list(partitions)) {
      if (logs.findAny().isPresent()) return false;
    } catch (NoSuchFileException _) {
      // Then there are none.
    }
    try {
      return "false".equals(read(file).getProperty(admitted));
    } catch (NoSuchFileException _) {
      return true;
    }
  }

  static void readIds(Properties found, String prefix, Map<Integer, UUID> into) {
    for (String key : found.stringPropertyNames())
      if (key.startsWith(prefix))
        into.put(
            Integer.valueOf(key.substring(prefix.length())),
            UUID.fromString(found.getProperty(key)));
  }

  static void writeIds(StringBuilder text, String prefix, Map<Integer, UUID> ids) {
    ids.forEach(
        (number, id) -> text.append(prefix).append(number).append('=').append(id).append('\n'));
  }

  /// Reads a value that [#writeBytes] has written.
  ///
  /// @throws IOException if it is damaged
  static <T> T decode(Path file, String value, Function<byte[], T> reader) throws IOException {
    try {
      return reader.apply(Base64.getDecoder().decode(value));
    } catch (IllegalArgumentException | CorruptStateException e) {
      throw new IOException(file + " is damaged: " + e.getMessage(), e);
    }
  }

  static void writeBytes(StringBuilder text, String key, byte[] value) {
    text.append(key).append('=').append(Base64.getEncoder().encodeToString(value)).append('\n');
  }

  static String escaped(String value) {
    return value
        .replace("\\", "\\\\")
        .replace("\n", "\\n")
        .replace("\r", "\\r")
        .replace("\t", "\\t");
  }
}
