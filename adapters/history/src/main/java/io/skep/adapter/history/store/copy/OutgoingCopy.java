package io.skep.adapter.history.store.copy;

import io.skep.adapter.history.store.Database;
import io.skep.adapter.history.store.DatabaseDamage;
import io.skep.adapter.history.store.segment.SegmentCatalog;
import io.skep.adapter.history.store.segment.SegmentFiles;
import io.skep.adapter.history.store.segment.SegmentLoss;
import io.skep.domain.protocol.PeerCall.CopyHistory;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.Map;
import java.util.TreeMap;

/// The bytes of one copy of a history for another broker: the segments and runs which that broker
/// lacks, and then a copy of the live file. See [FileHeader]. For one thread at a time.
final class OutgoingCopy {
  private final Database database;
  private final Database copy;
  private final SegmentFiles.Hold hold;

  /// The headers and files of the copy, by offset.
  private final TreeMap<Long, Part> parts = new TreeMap<>();

  private long length;

  /// @param isHeader whether it is the header itself, or the file that the header describes
  private record Part(FileHeader header, boolean isHeader) {}

  /// @param copy where the copy of the live file is kept
  OutgoingCopy(Database database, Database copy) {
    this.database = database;
    this.copy = copy;
    hold = database.segments().hold();
  }

  /// Chooses the files, and copies the live file if the receiver needs it. To be called once.
  void make(CopyHistory wanted) throws IOException, SQLException {
    Map<String, Long> files = filesOf(database);
    if (!wanted.lostSegments().isEmpty() && files.keySet().containsAll(wanted.lostSegments())) {
      files.keySet().retainAll(wanted.lostSegments());
      add(files);
      add(FileHeader.END, true);
      return;
    }
    copyLiveFile();
    Map<String, Long> lacking = filesOf(copy);
    lacking.keySet().removeAll(new HashSet<>(wanted.segments()));
    add(lacking);
    var live = new FileHeader("", Files.size(copy.file()));
    if (!lacking.isEmpty()) add(live, true);
    add(live, false);
    if (!lacking.isEmpty()) add(FileHeader.END, true);
  }

  private static Map<String, Long> filesOf(Database live) throws IOException, SQLException {
    try (Connection connection = live.openAlone()) {
      return new SegmentCatalog(connection).files();
    }
  }

  private void copyLiveFile() throws IOException, SQLException {
    copy.delete();
    copy.prepareFile();
    try (Connection connection = database.openForReading();
        PreparedStatement vacuum = connection.prepareStatement("VACUUM INTO ?")) {
      vacuum.setString(1, copy.file().toString());
      vacuum.execute();
    }
    DatabaseDamage.checkCopy(copy, database);
  }

  private void add(Map<String, Long> files) throws IOException, SegmentLoss {
    for (var file : files.entrySet()) {
      if (!database.segments().has(file.getKey(), file.getValue()))
        database.segments().verify(file.getKey());
      var header = new FileHeader(file.getKey(), file.getValue());
      add(header, true);
      add(header, false);
    }
  }

  private void add(FileHeader header, boolean isHeader) {
    parts.put(length, new Part(header, isHeader));
    length += isHeader ? header.toBytes().length : header.bytes();
  }

  long length() {
    return length;
  }

  /// Reads a piece. A piece never spans two headers or files, and a header is returned whole.
  ///
  /// @throws SegmentLoss if a segment is missing or damaged
  byte[] read(long offset, int maxBytes) throws IOException, SegmentLoss {
    if (offset < 0 || offset >= length)
      throw new IOException("the copy has no byte %d".formatted(offset));
    Map.Entry<Long, Part> part = parts.floorEntry(offset);
    FileHeader header = part.getValue().header;
    boolean isSegment = !header.name().isEmpty();
    if (part.getValue().isHeader) {
      // The receiver would notice damage too, but only this broker can have the file replaced.
      if (isSegment) database.segments().verify(header.name());
      return header.toBytes();
    }
    try (InputStream in =
        Files.newInputStream(isSegment ? database.segments().path(header.name()) : copy.file())) {
      in.skipNBytes(offset - part.getKey());
      return in.readNBytes(maxBytes);
    }
  }

  /// Releases the segments, and deletes the copy of the live file. Idempotent.
  void delete() throws IOException {
    hold.close();
    copy.delete();
  }
}
