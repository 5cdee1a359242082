package io.skep.state;

import io.skep.disk.Disk;
import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Writes the index of a state file while a restore reads the file's records. The restore does not
/// depend on it: if the index cannot be written, for example on a full disk, it is abandoned.
final class RebuiltIndex implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(RebuiltIndex.class);

  private final Disk disk;
  private final FileEntry stateFile;
  private final Path path;
  private final Path unfinished;
  private @Nullable IndexFileWriter writer;

  /// @param version of the entries
  RebuiltIndex(Disk disk, StateFile file, int version) {
    this.disk = disk;
    stateFile = file.entry();
    path = IndexFormat.of(file.path());
    unfinished = path.resolveSibling(path.getFileName() + ".unfinished");
    try {
      writer = new IndexFileWriter(disk, unfinished, version);
    } catch (IOException e) {
      giveUp(e);
    }
  }

  /// Appends the entry of the next record.
  void append(long key, int recordLength, byte[] entry) {
    if (writer == null) return;
    try {
      writer.append(key, recordLength, entry, 0, entry.length);
      writer.drain();
    } catch (IOException e) {
      giveUp(e);
    }
  }

  /// Completes the index. Call it after all records were read and the file's checksum has matched.
  void finish() {
    if (writer == null) return;
    try {
      writer.finish(stateFile);
      disk.rename(unfinished, path);
    } catch (IOException e) {
      giveUp(e);
    }
  }

  private void giveUp(IOException e) {
    LOG.warn(
        "Could not write the index '{}': {}. The next start will read the state file again",
        path,
        e.toString());
    close();
  }

  @Override
  public void close() {
    IndexFileWriter open = writer;
    writer = null;
    try {
      if (open != null) open.close();
      disk.delete(unfinished);
    } catch (IOException e) {
      // It is deleted later, along with the files that no snapshot needs.
      LOG.debug("Could not delete '{}'", unfinished, e);
    }
  }
}
