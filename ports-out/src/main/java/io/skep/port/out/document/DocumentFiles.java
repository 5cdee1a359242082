package io.skep.port.out.document;

import io.skep.domain.engine.admin.document.Content;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;

/// This broker's copies of the contents of documents. Each call waits for the disk, and may be made
/// on any thread.
///
/// A [DamagedContentException] is about one copy; any other [IOException] is a failure of the disk.
public interface DocumentFiles {
  /// Where the copies are in a backup, and in the data directory after a restore.
  String DIRECTORY = "document-copies";

  /// The size of a file whose upload has not ended.
  long UNFINISHED = -1;

  /// Gives the bytes of a content piece by piece.
  @FunctionalInterface
  interface Source {
    /// One or more bytes from an offset on.
    byte[] read(long offset) throws IOException;
  }

  /// Adds a piece to an upload, without a sync.
  ///
  /// @param offset how many bytes have come before
  /// @throws DamagedContentException if another number of bytes has come before
  void append(String name, long offset, byte[] bytes) throws IOException;

  /// Checks an upload and syncs it. From then on it can be read, also after a power cut.
  void seal(Content content) throws IOException;

  /// Makes a copy that is checked and synced, in place of any that is there.
  void store(Content content, Source source) throws IOException;

  /// Reads a whole copy and compares its length and its hash.
  ///
  /// @throws DamagedContentException if it differs or is not there
  void check(Content content) throws IOException;

  /// A piece of a copy: as long as is asked for, or up to the content's end.
  ///
  /// @throws DamagedContentException if the copy is too short or is not there
  byte[] read(Content content, long offset, int maxBytes) throws IOException;

  /// The sizes of all copies in bytes by their names, or [#UNFINISHED].
  Map<String, Long> list() throws IOException;

  /// Deletes a copy or an upload, if it is there.
  void delete(String name) throws IOException;

  /// Has a copy appear in another directory under its name.
  void copyInto(Path directory, Content content) throws IOException;

  /// Writes, syncs and deletes a small file, to find out whether the disk works.
  void probe() throws IOException;

  /// The broker stops. Copies of a broker that keeps no data are deleted.
  void close();
}
