package io.skep.state;

import io.skep.disk.Disk;
import io.skep.port.out.StoredState.IndexVisitor;
import java.io.IOException;
import java.util.function.LongPredicate;

/// Loads the content of state files into a replica. It reads a file's index if there is one.
/// Otherwise it reads the records, and writes the index for the next restore.
final class IndexedRestore {
  private static final byte[] NO_ENTRY = {};

  private final Disk disk;
  private final StateArchive archive;
  private final int version;
  private final IndexVisitor visitor;

  /// @param version of the entries that the visitor reads and writes
  IndexedRestore(Disk disk, StateArchive archive, int version, IndexVisitor visitor) {
    this.disk = disk;
    this.archive = archive;
    this.version = version;
    this.visitor = visitor;
  }

  /// @param counts whether the file's record of a key is not hidden by a tombstone
  void visitEntries(StateFile file, IndexScan index, LongPredicate counts) throws IOException {
    int sequence = file.entry().sequence();
    while (index.next()) {
      long key = index.key();
      long place = Places.of(sequence, index.offset());
      file.sample().offer(key, place, index.recordLength());
      if (!counts.test(key)) continue;
      if (index.hasEntry()) visitor.entry(key, place, index.recordLength(), index.entry());
      // The record may still be live in a snapshot older than the one the index was built for.
      else if (!visitor.has(key)) visitor.record(key, place, archive.read(place));
    }
  }

  /// @param counts as for [#visitEntries]
  void visitRecords(StateFile file, LongPredicate counts) throws IOException {
    int sequence = file.entry().sequence();
    try (var index = new RebuiltIndex(disk, file, version)) {
      RecordScan scan = file.scan();
      while (scan.next()) {
        long key = scan.key();
        long place = Places.of(sequence, scan.offset());
        file.sample().offer(key, place, scan.length());
        boolean isInForce = counts.test(key) && !visitor.has(key);
        index.append(
            key, scan.length(), isInForce ? visitor.record(key, place, scan.bytes()) : NO_ENTRY);
      }
      index.finish();
    }
  }
}
