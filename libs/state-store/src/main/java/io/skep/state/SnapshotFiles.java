package io.skep.state;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;

/// Lists the files of a snapshot with their checksums, so that the snapshot can be copied.
///
/// @param index of the last log entry that the snapshot contains
/// @param term of that entry
public record SnapshotFiles(long index, long term, Path manifest, List<CheckedFile> files) {

  /// A file with its checksum.
  ///
  /// @param summed how many bytes the checksum covers, from the start of the file
  /// @param checksum CRC-32C
  public record CheckedFile(Path path, long summed, int checksum) {}

  /// Finds the newest snapshot that contains no entry after an index. Its files may be deleted at
  /// any time.
  ///
  /// @return `null` if there is none
  /// @throws IOException if it cannot be read
  public static SnapshotFiles upTo(long index, Path directory, UUID group) throws IOException {
    for (Path manifest : StateDirectory.manifests(directory)) {
      var name = SnapshotName.of(manifest);
      if (name.index() > index) continue;
      var files =
          entriesOf(manifest, group).stream()
              .map(
                  entry ->
                      new CheckedFile(
                          entry.in(directory),
                          entry.length() - FileEntry.UNSUMMED_BYTES,
                          entry.checksum()))
              .toList();
      return new SnapshotFiles(name.index(), name.term(), manifest, files);
    }
    return null;
  }

  /// Opening a file verifies its last bytes, which its checksum does not cover.
  private static List<FileEntry> entriesOf(Path manifest, UUID group) throws IOException {
    try (var state = KeptState.open(manifest, group, "")) {
      return state.manifest().files();
    }
  }
}
