package io.skep.adapter.history.store.copy;

import io.skep.adapter.history.store.Database;
import io.skep.adapter.history.store.segment.SegmentFiles;
import io.skep.disk.Disk;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import org.jspecify.annotations.Nullable;

/// Receives one copy of a history, see [FileHeader]. Each segment is kept as soon as it is
/// complete, so another attempt need not fetch it again. For one thread at a time.
final class IncomingCopy {
  /// In the header of an SQLite file. See https://www.sqlite.org/fileformat.html.
  private static final int PAGE_SIZE_AT = 16;

  private static final int PAGE_COUNT_AT = 28;

  private final Database database;
  private final Database incoming;
  private long received;
  private boolean hasHeaders;

  /// The header of the file that is being received; `null` between files.
  private @Nullable FileHeader header;

  private boolean isEnded;

  /// @param incoming where the current file is written
  IncomingCopy(Database database, Database incoming) {
    this.database = database;
    this.incoming = incoming;
  }

  /// See [DatabaseCopies#receive].
  void receive(long offset, byte[] piece) throws IOException {
    if (offset != received)
      throw new IOException(
          "the piece at byte %d comes behind %d bytes".formatted(offset, received));
    received += piece.length;
    if (offset == 0) {
      incoming.delete();
      hasHeaders = FileHeader.begins(piece);
    }
    if (piece.length == 0) install();
    else if (!hasHeaders) append(piece);
    else if (header != null) continueFile(header, piece);
    else beginFile(FileHeader.read(piece));
  }

  private void beginFile(FileHeader next) throws IOException {
    boolean isEnd = next.equals(FileHeader.END);
    if (isEnded || (incoming.exists() && !isEnd))
      throw new IOException("the copy continues after its last file");
    isEnded = isEnd;
    header = isEnd ? null : next;
  }

  private void continueFile(FileHeader file, byte[] piece) throws IOException {
    append(piece);
    if (Files.size(incoming.file()) < file.bytes()) return;
    header = null;
    if (file.name().isEmpty()) return;
    if (!SegmentFiles.isIntact(incoming.file(), file.name()))
      throw new IOException("the segment '%s' has arrived damaged".formatted(file.name()));
    sync();
    database.segments().publish(incoming.file(), file.name());
  }

  private void append(byte[] piece) throws IOException {
    incoming.prepareFile();
    Files.write(incoming.file(), piece, StandardOpenOption.APPEND);
  }

  private void sync() throws IOException {
    try (FileChannel out = FileChannel.open(incoming.file(), StandardOpenOption.WRITE)) {
      out.force(true);
    }
  }

  private void install() throws IOException {
    // Only lost segments were sent.
    if (isEnded && !incoming.exists()) return;
    if ((hasHeaders && !isEnded) || !isWhole())
      throw new IOException("the copy is incomplete: it ends after %d bytes".formatted(received));
    sync();
    database.delete();
    Files.move(incoming.file(), database.file(), StandardCopyOption.ATOMIC_MOVE);
    Disk.REAL.syncDirectory(database.directory());
  }

  /// Checks the length against the SQLite header. A sender of an earlier release that restarts
  /// without a history signals the end too early.
  private boolean isWhole() throws IOException {
    ByteBuffer start;
    try (InputStream in = Files.newInputStream(incoming.file())) {
      start = ByteBuffer.wrap(in.readNBytes(PAGE_COUNT_AT + Integer.BYTES));
    }
    if (start.limit() < PAGE_COUNT_AT + Integer.BYTES) return false;
    int pageSize = Short.toUnsignedInt(start.getShort(PAGE_SIZE_AT));
    long pages = Integer.toUnsignedLong(start.getInt(PAGE_COUNT_AT));
    return Files.size(incoming.file()) == (pageSize == 1 ? 65_536 : pageSize) * pages;
  }
}
