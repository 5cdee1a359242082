package io.skep.port.out.backup;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Files by which a partition can be brought back as it was after one entry of its log. They stay
/// until this is closed.
public interface PartitionCopy extends AutoCloseable {

  /// What the files know the partition by. A restored one keeps it.
  String group();

  /// The term of the entry: whoever goes on from there begins a later one.
  long term();

  /// The name of the snapshot among the files, empty if the log is whole.
  String snapshot();

  List<CopiedFile> files();

  @Override
  void close() throws IOException;

  /// Something that is kept elsewhere and belongs to the partition.
  @FunctionalInterface
  interface Addition {
    /// Copies the files into a directory.
    ///
    /// @param directory which is there, and empty. It gets a directory for each kind of files,
    ///   named as in a broker's data directory
    void copyInto(Path directory) throws IOException;
  }

  /// A file of a partition.
  ///
  /// @param name below the partition's directory, with `/` between its parts
  /// @param path where it can be read
  /// @param bytes its length
  /// @param summed how many of its bytes the checksum covers, from the first on
  /// @param checksum CRC-32C of these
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
