package io.skep.state;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;

/// The files of a snapshot, for a copy of it.
///
/// @param index of the last log entry that it holds
/// @param term of that entry
public record SnapshotFiles(long index, long term, Path manifest, List<CheckedFile> files) {

  /// A file with its checksum.
  ///
  /// @param summed how many bytes the checksum covers, from the first on
  /// @param checksum CRC-32C
  public record CheckedFile(Path path, long summed, int checksum) {}

  /// The newest snapshot that holds no entry behind an index. Its files may be deleted at any time.
  ///
  /// @return `null` if there is none
  /// @throws IOException if it cannot be read
  public static SnapshotFiles upTo(long index, Path directory, UUID group) throws IOException {
    for (Path manifest : StateDirectory.manifests(directory)) {
      var name = SnapshotName.of(manifest);
      if (name.index() > index) continue;
      var files =
          Manifest.read(manifest, group).files().stream()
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
}
