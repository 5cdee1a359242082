package io.skep.adapter.history.store;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.READ;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.sql.SQLException;
import java.util.function.LongSupplier;

/// Copies of a partition's database on their way to and from other brokers, in files beside the
/// database. For one thread at a time.
public final class DatabaseCopies {
  /// In the header of an SQLite file. See https://www.sqlite.org/fileformat.html.
  private static final int PAGE_SIZE_AT = 16;

  private static final int PAGE_COUNT_AT = 28;

  private final Database database;
  private final Database incoming;
  private final OutgoingCopies outgoing;

  /// @param nanoTime as [System#nanoTime]
  public DatabaseCopies(Database database, LongSupplier nanoTime) {
    this.database = database;
    this.incoming = database.sibling(".copy");
    this.outgoing = new OutgoingCopies(database, nanoTime);
  }

  /// Reads a piece, which is the same each time. The copy is made for the first, and deleted behind
  /// the last.
  ///
  /// @param offset in bytes
  /// @param position up to which the database has everything now
  /// @return empty behind the end
  /// @throws IOException also if the copy was abandoned, or too many are under way
  public byte[] read(long copyId, long offset, long position, int maxBytes)
      throws IOException, SQLException {
    return outgoing.read(copyId, offset, position, maxBytes);
  }

  /// Deletes outgoing copies that are abandoned.
  ///
  /// @return whether others are left
  public boolean deleteAbandoned() throws IOException {
    return outgoing.deleteAbandoned();
  }

  /// Whether an outgoing copy may contain rows that were deleted up to a position. From any thread.
  public boolean hasOutgoingBefore(long position) {
    return outgoing.hasBefore(position);
  }

  /// Whether part of a copy has been received, also by an earlier process. From any thread.
  public boolean hasIncoming() {
    return incoming.exists();
  }

  /// Writes a piece of a copy. With the empty piece behind the end, the copy takes the place of the
  /// database, which nobody may be writing to.
  ///
  /// @param offset in bytes; 0 begins a copy
  public void receive(long offset, byte[] piece) throws IOException {
    try {
      if (offset == 0) {
        incoming.delete();
        incoming.prepareFile();
      }
      try (FileChannel out = FileChannel.open(incoming.file(), APPEND)) {
        if (out.size() != offset)
          throw new IOException(
              "the piece at byte %d comes behind %d bytes".formatted(offset, out.size()));
        for (ByteBuffer bytes = ByteBuffer.wrap(piece); bytes.hasRemaining(); ) out.write(bytes);
        if (piece.length > 0) return;
        out.force(true);
      }
      checkLength();
      database.delete();
      Files.move(incoming.file(), database.file(), StandardCopyOption.ATOMIC_MOVE);
      syncDirectory();
    } catch (IOException e) {
      // On a full disk the half of a copy would be in the way of everything else.
      incoming.delete();
      throw e;
    }
  }

  /// A source of an earlier release that restarts without a history signals the end too early.
  private void checkLength() throws IOException {
    ByteBuffer header;
    try (InputStream in = Files.newInputStream(incoming.file())) {
      header = ByteBuffer.wrap(in.readNBytes(PAGE_COUNT_AT + Integer.BYTES));
    }
    long length = Files.size(incoming.file());
    if (header.limit() < PAGE_COUNT_AT + Integer.BYTES || length != declaredLength(header))
      throw new IOException("the copy is incomplete: it ends after %d bytes".formatted(length));
  }

  private static long declaredLength(ByteBuffer header) {
    int pageSize = Short.toUnsignedInt(header.getShort(PAGE_SIZE_AT));
    return (pageSize == 1 ? 65_536 : pageSize)
        * Integer.toUnsignedLong(header.getInt(PAGE_COUNT_AT));
  }

  private void syncDirectory() throws IOException {
    Path directory = database.directory();
    // Windows cannot open a directory.
    if (!directory.getFileSystem().supportedFileAttributeViews().contains("posix")) return;
    try (FileChannel channel = FileChannel.open(directory, READ)) {
      channel.force(true);
    }
  }

  /// Deletes a copy that has not come whole.
  public void deleteIncoming() throws IOException {
    incoming.delete();
  }

  /// Deletes all, also those that an earlier process has left.
  public void deleteAll() throws IOException {
    outgoing.forgetAll();
    Path directory = database.directory();
    if (!Files.isDirectory(directory)) return;
    try (DirectoryStream<Path> files =
        Files.newDirectoryStream(directory, incoming.file().getFileName() + "*")) {
      for (Path file : files) Files.deleteIfExists(file);
    }
  }
}
