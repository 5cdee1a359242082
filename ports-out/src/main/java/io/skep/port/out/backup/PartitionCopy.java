package io.skep.port.out.backup;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// The files from which a partition can be restored to its state after one log entry. They are kept
/// until the copy is closed.
public interface PartitionCopy extends AutoCloseable {

  /// The group ID that identifies the partition in its files. A restored partition keeps it.
  String group();

  /// The term of that entry. A restored partition starts a later term.
  long term();

  /// The name of the snapshot among the files, empty if the log has all entries.
  String snapshot();

  List<CopiedFile> files();

  @Override
  void close() throws IOException;

  /// Files that belong to the partition, but are stored elsewhere.
  @FunctionalInterface
  interface Addition {
    /// Copies the files into a directory.
    ///
    /// @param directory exists and is empty. It gets a subdirectory for each kind of file, named as
    ///   in a broker's data directory
    void copyInto(Path directory) throws IOException;
  }

  /// A file of a partition.
  ///
  /// @param name relative to the partition's directory, with `/` as the separator
  /// @param path where it can be read
  /// @param bytes its length
  /// @param summed how many bytes the checksum covers, from the start of the file
  /// @param checksum CRC-32C of these bytes
  record CopiedFile(String name, Path path, long bytes, long summed, int checksum) {
    private static final Pattern WITH_CHECKSUM = Pattern.compile(".*\\.crc-([0-9a-f]{8})");

    /// The name for a file that never changes. A backup need not read such a file to find out
    /// whether the store has it.
    ///
    /// @param checksum CRC-32C of the whole file
    public static String nameWithChecksum(String stem, int checksum) {
      return stem + ".crc-" + HexFormat.of().toHexDigits(checksum);
    }

    /// The checksum in a [#nameWithChecksum], `null` for any other name.
    public static @Nullable Integer checksumIn(String name) {
      Matcher found = WITH_CHECKSUM.matcher(name);
      return found.matches() ? HexFormat.fromHexDigits(found.group(1)) : null;
    }
  }
}
