package io.skep.state;

import io.skep.disk.Disk;
import io.skep.domain.engine.kernel.store.Archive;
import io.skep.domain.engine.kernel.store.LongMap;
import io.skep.port.out.StoredState;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// What a manifest and its files hold.
public final class KeptState implements StoredState, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(KeptState.class);
  private static final long NONE = -1;

  private final Manifest manifest;
  private final StateArchive archive;
  private boolean hasUsedIndex;

  private KeptState(Manifest manifest, StateArchive archive) {
    this.manifest = manifest;
    this.archive = archive;
  }

  /// Opens a manifest's files. What can be checked without reading them to the end is checked.
  ///
  /// @param wayOut what to do if a record turns out to be damaged, a sentence or more
  /// @throws IOException if it cannot be used; the message says what is wrong
  public static KeptState open(Path manifestFile, UUID group, String wayOut) throws IOException {
    Manifest manifest = Manifest.read(manifestFile, group);
    var archive = new StateArchive(wayOut);
    try {
      for (FileEntry entry : manifest.files()) {
        var sample = new Sample(entry.sequence());
        archive.add(StateFile.open(manifestFile.getParent(), group, entry, sample));
      }
    } catch (IOException | RuntimeException e) {
      archive.close();
      throw e;
    }
    return new KeptState(manifest, archive);
  }

  public Manifest manifest() {
    return manifest;
  }

  public StateArchive files() {
    return archive;
  }

  @Override
  public byte[] head() {
    return manifest.head();
  }

  @Override
  public Archive archive() {
    return archive;
  }

  /// Reads all files to their end.
  ///
  /// @param known those that need not be read: their checksums are right
  /// @throws IOException if one is damaged; the message names it
  void verify(Predicate<Path> known) throws IOException {
    for (StateFile file : archive.files()) {
      if (known.test(file.path())) continue;
      RecordScan scan = file.scan();
      while (scan.next()) {}
    }
  }

  @Override
  public void forEach(RecordVisitor visitor) throws IOException {
    forEachFile(
        (file, counts) -> {
          RecordScan scan = file.scan();
          while (scan.next()) {
            long key = scan.key();
            long place = Places.of(file.entry().sequence(), scan.offset());
            file.sample().offer(key, place, scan.length());
            if (counts.test(key)) visitor.visit(key, place, scan.bytes());
          }
        });
  }

  @Override
  public void forEachIndexed(int indexVersion, IndexVisitor visitor) throws IOException {
    var restore = new IndexedRestore(Disk.REAL, archive, indexVersion, visitor);
    forEachFile(
        (file, counts) -> {
          try (IndexScan index = IndexScan.open(file, indexVersion)) {
            if (index == null) {
              LOG.info("Reading '{}' to build its index", file.path());
              restore.visitRecords(file, counts);
            } else {
              hasUsedIndex = true;
              restore.visitEntries(file, index, counts);
            }
          }
        });
  }

  /// Whether [#forEachIndexed] has given anything from an index.
  public boolean hasUsedIndex() {
    return hasUsedIndex;
  }

  /// Deletes the indexes of all files.
  public void deleteIndexes(Path directory) throws IOException {
    for (Path file : manifest.files(directory)) Files.deleteIfExists(IndexFormat.of(file));
  }

  private interface FileVisitor {
    /// @param counts whether the file's record of a key is not hidden by a tombstone
    void visit(StateFile file, LongPredicate counts) throws IOException;
  }

  /// Goes through the files, the newest first.
  private void forEachFile(FileVisitor visitor) throws IOException {
    // For each key that has ended, the lowest number of a file whose record of it would count.
    var ended = new LongMap(NONE);
    for (StateFile file : archive.files().reversed()) {
      ByteBuffer tombstones = file.tombstones();
      while (tombstones.hasRemaining()) {
        long key = tombstones.getLong();
        ended.put(key, Math.max(ended.get(key), tombstones.getInt()));
      }
      int sequence = file.entry().sequence();
      visitor.visit(file, key -> ended.get(key) <= sequence);
    }
  }

  @Override
  public void close() {
    archive.close();
  }
}
