package io.skep.adapter.backup;

import io.skep.disk.Checksums;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/// A store of files, named by paths with `/` between their parts. A file is there in full or not at
/// all. Failures have a message that names the store and what is wrong with it.
interface ObjectStore {

  /// Fails unless the store itself is there.
  void require() throws IOException;

  /// Whether a reader never gets a part of a file that is being replaced. Not every service that
  /// speaks S3 ensures that.
  boolean replacesAtOnce();

  /// The stamps of all files below a directory, by their names in it.
  Map<String, Stamp> stamps(String directory) throws IOException;

  /// The names of what lies directly in a directory, without the directory's. Those of directories
  /// end with `/`.
  ///
  /// @param directory ends with `/`, or is empty
  List<String> list(String directory) throws IOException;

  /// Whether nothing is left of a directory.
  default boolean isEmpty(String directory) throws IOException {
    return list(directory).isEmpty();
  }

  /// The content of a file, `null` if there is no such file.
  byte @Nullable [] read(String name) throws IOException;

  /// Replaces what is there.
  void write(String name, byte[] content) throws IOException;

  /// Writes a file unless it exists. Of several calls with different contents, one succeeds.
  ///
  /// @return whether this call has written it
  boolean create(String name, byte[] content) throws IOException;

  /// Replaces what is there.
  void upload(Path file, String name) throws IOException;

  /// Copies a file of the store to a local one.
  ///
  /// @param file is not there yet
  /// @return whether there is such a file in the store
  boolean download(String name, Path file) throws IOException;

  /// Reads a file without keeping it.
  ///
  /// @param summedBytes how many bytes the checksum covers, from the first on
  /// @return `null` if there is no such file
  @Nullable Sum sum(String name, long summedBytes) throws IOException;

  /// Gives a file a second name, or copies it within the store. Replaces what is there.
  ///
  /// @return whether there is such a file
  boolean copy(String from, String to) throws IOException;

  /// Deletes a file, or with a `/` at the end a directory with all that is in it. Nothing happens
  /// if it is not there.
  void delete(String name) throws IOException;

  /// Deletes a file, and the directories that were there only for it.
  void discard(String name) throws IOException;

  /// Where a file is, for people.
  String locate(String name);

  /// What the store knows of a file without reading it.
  ///
  /// @param version changes when the file is written; empty if the store does not tell
  /// @param inode is equal for the names of one file; `null` if the file has no other name
  record Stamp(String version, @Nullable Object inode) {}

  /// The length of a file, and the CRC-32C of its first bytes, or of all if it has fewer.
  record Sum(long bytes, int crc32c) {
    static Sum of(byte[] content) {
      var crc = new CRC32C();
      crc.update(content);
      return new Sum(content.length, (int) crc.getValue());
    }

    static Sum of(Path file, long summedBytes) throws IOException {
      long bytes = Files.size(file);
      return new Sum(bytes, Checksums.of(file, Math.min(bytes, summedBytes)));
    }
  }
}
