package io.skep.port.out.backup;

import io.skep.domain.engine.admin.document.Content;
import io.skep.port.out.document.DocumentFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The logs that leaders ship to the backup store. Each backup holds the log from its mark up to
/// the next mark, and that log is deleted with it.
///
/// Calls block, and fail with an [IOException] whose message says what is wrong with the store, or
/// with a [DamagedLogException].
public interface ShippedLogs {
  /// Whether a backup has begun and is not deleted.
  boolean hasBackup(long backupId) throws IOException;

  /// The same logs, for writing into the backup that has this ID now. If that backup is deleted and
  /// another one gets its ID, it still counts as deleted.
  ShippedLogs pinnedTo(long backupId) throws IOException;

  /// Returns `null` if the partition has shipped nothing after that backup.
  @Nullable ShippedHead head(long backupId, int partitionId) throws IOException;

  /// Lists all files, ordered by their first index.
  List<ShippedFile> files(long backupId, int partitionId) throws IOException;

  /// Replaces the head.
  ///
  /// @return `false` if the backup has been deleted
  boolean write(long backupId, int partitionId, ShippedHead head) throws IOException;

  /// Adds a file.
  ///
  /// @param entries one or more, with consecutive indexes
  /// @param nextBackupId see [ShippedFile]
  /// @return `false`, without the file in the store, if the backup has been deleted
  boolean append(long backupId, int partitionId, List<ShippedEntry> entries, long nextBackupId)
      throws IOException;

  /// Reads a file and verifies its checksum.
  List<ShippedEntry> read(ShippedFile file) throws IOException;

  /// Reads files in order, and downloads some of them ahead.
  void read(List<ShippedFile> files, Visitor visitor) throws IOException;

  /// The names of the document contents that the backup itself has stored so far.
  Set<String> documentsIn(long backupId) throws IOException;

  /// Stores the content of a document. To be called before the entry that names it is appended.
  void writeDocument(long backupId, Content content, DocumentFiles.Source source)
      throws IOException;

  /// Copies the content of a document into a directory, under its name, and verifies its hash.
  void fetchDocument(long backupId, Content content, Path directory) throws IOException;

  /// Reads the content of a document only to verify its hash.
  void checkDocument(long backupId, Content content) throws IOException;

  /// Describes the location of a partition's shipped log, for messages.
  String locate(long backupId, int partitionId);

  /// Receives the entries of one file after the other.
  @FunctionalInterface
  interface Visitor {
    void visit(ShippedFile file, List<ShippedEntry> entries) throws IOException;
  }
}
