package io.skep.adapter.export.stream;

import io.skep.disk.Disk;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;

/// A record file with damage, to which nothing more is appended.
public final class DamagedFile {
  private final RecordFiles files;
  private final Segment segment;
  private final long upTo;

  /// Provides the records of another replica.
  @FunctionalInterface
  public interface Source {
    /// The first records of a range; none if they are not available.
    RecordTransfer fetch(Gap wanted) throws IOException;
  }

  /// @param upTo the position before the next file
  DamagedFile(RecordFiles files, Segment segment, long upTo) {
    this.files = files;
    this.segment = segment;
    this.upTo = upTo;
  }

  /// Replaces the file with its intact beginning and the source's records after it.
  ///
  /// @return `false` if the source lacks some of them; nothing has changed then
  public boolean repair(Source source) throws IOException {
    Path unfinished = Path.of(segment.file + ".tmp");
    try {
      long length = write(unfinished, source);
      return length > 0 && files.replace(segment, unfinished, length);
    } finally {
      Files.deleteIfExists(unfinished);
    }
  }

  /// Returns the length of the new file, or 0 if it is incomplete.
  private long write(Path file, Source source) throws IOException {
    SegmentScan intact = SegmentScan.of(segment.file);
    try (FileChannel out = RecordFiles.create(file)) {
      if (intact.length() > 0) RecordFiles.copy(segment.file, intact.length(), out);
      else Disk.REAL.write(out, Segment.header(0));
      long position = Math.max(intact.position(), segment.firstPosition - 1);
      while (position < upTo) {
        RecordTransfer fetched = source.fetch(new Gap(position, upTo));
        if (fetched.isEmpty()) return 0;
        Disk.REAL.write(out, fetched.wholeFrames());
        position = fetched.position();
      }
      Disk.REAL.sync(out);
      return out.size();
    }
  }

  @Override
  public String toString() {
    return segment.file.toString();
  }
}
