package io.skep.port.out.document;

import io.skep.domain.engine.admin.document.Content;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;

/// Stores this broker's copies of document contents. Every call blocks on the disk, and may be made
/// on any thread.
///
/// A [DamagedContentException] concerns one copy; any other [IOException] is a failure of the disk.
public interface DocumentFiles {
  /// Where the copies are in a backup, and in the data directory after a restore.
  String DIRECTORY = "document-copies";

  /// The size of a file whose upload has not ended.
  long UNFINISHED = -1;

  /// Supplies the bytes of a content piece by piece.
  @FunctionalInterface
  interface Source {
    /// Reads one or more bytes, starting at an offset.
    byte[] read(long offset) throws IOException;
  }

  /// Adds a piece to an upload, without a sync.
  ///
  /// @param offset the number of bytes appended so far
  /// @throws DamagedContentException if the upload has another length
  void append(String name, long offset, byte[] bytes) throws IOException;

  /// Verifies and syncs an upload. It can then be read, even after a power failure.
  void seal(Content content) throws IOException;

  /// Writes, verifies and syncs a copy, replacing any existing one.
  void store(Content content, Source source) throws IOException;

  /// Reads a whole copy and compares its length and its hash.
  ///
  /// @throws DamagedContentException if it differs or is not there
  void check(Content content) throws IOException;

  /// Reads `maxBytes` of a copy, or fewer at the content's end.
  ///
  /// @throws DamagedContentException if the copy is too short or is missing
  byte[] read(Content content, long offset, int maxBytes) throws IOException;

  /// The sizes of all copies in bytes by their names, or [#UNFINISHED].
  Map<String, Long> list() throws IOException;

  /// Deletes a copy or an upload, if it is there.
  void delete(String name) throws IOException;

  /// Makes a copy available in another directory, under the same name.
  void copyInto(Path directory, Content content) throws IOException;

  /// Writes, syncs and deletes a small file, to find out whether the disk works.
  void probe() throws IOException;

  /// Called when the broker stops. Deletes the copies if the broker keeps no data.
  void close();
}
