package io.skep.state;

import io.skep.disk.Disk;
import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/// Writes a checkpoint's state file and its index side by side.
final class CheckpointFiles implements AutoCloseable {
  private final StateFileWriter records;
  private final int indexVersion;

  /// `null` if the state file gets no index.
  private @Nullable IndexFileWriter index;

  /// @param records is not closed by [#close]
  /// @param indexVersion of the entries, or [IndexFormat#NO_INDEX]
  CheckpointFiles(StateFileWriter records, Disk disk, Path indexFile, int indexVersion)
      throws IOException {
    this.records = records;
    this.indexVersion = indexVersion;
    if (indexVersion != IndexFormat.NO_INDEX)
      index = new IndexFileWriter(disk, indexFile, indexVersion);
  }

  /// See [io.skep.domain.engine.kernel.store.Aggregates.RecordSink]. Writes nothing yet.
  void append(long key, byte[] bytes, int length, int entryLength) {
    records.append(key, bytes, 0, length);
    if (index != null) index.append(key, length, bytes, length, entryLength);
  }

  /// Opens the index of a file whose records will be copied; `null` if it has none or none is
  /// needed.
  @Nullable IndexScan indexOf(StateFile file) throws IOException {
    return index == null ? null : IndexScan.open(file, indexVersion);
  }

  /// Appends a record of another file.
  ///
  /// @param entry positioned at the same record. If it is `null`, the new file gets no index, and
  ///   the next start builds one
  void copy(RecordScan record, @Nullable IndexScan entry) throws IOException {
    record.copyTo(records);
    if (entry == null) close();
    else if (index != null) entry.copyTo(index);
  }

  /// Writes the buffered data if enough has accumulated.
  void drain() throws IOException {
    records.drain();
    if (index != null) index.drain();
  }

  /// Writes the rest, and syncs the state file.
  FileEntry finish() throws IOException {
    FileEntry written = records.finish();
    if (index != null) index.finish(written);
    return written;
  }

  boolean hasIndex() {
    return index != null;
  }

  /// Closes the index.
  @Override
  public void close() throws IOException {
    if (index != null) index.close();
    index = null;
  }
}
