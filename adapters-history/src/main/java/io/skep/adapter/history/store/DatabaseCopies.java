package io.skep.adapter.history.store;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.READ;
import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Copies of a partition's database on their way to and from other brokers, in files beside the
/// database. For one thread at a time.
public final class DatabaseCopies {
  /// A copy that nobody has asked for in so long is abandoned.
  public static final Duration PATIENCE = Duration.ofMinutes(1);

  private static final int MOST_AT_ONCE = 4;

  private final Database database;
  private final Database incoming;

  /// When each outgoing copy was last read, by its id, as of [System#nanoTime].
  private final Map<Long, Long> outgoing = new HashMap<>();

  public DatabaseCopies(Database database) {
    this.database = database;
    this.incoming = database.sibling(".copy");
  }

  /// Reads a piece. The copy is made for the first, and deleted behind the last.
  ///
  /// @param offset in bytes
  /// @return empty behind the end
  /// @throws IOException also if the copy was abandoned, or too many are under way
  public byte[] read(long copyId, long offset, int maxBytes) throws IOException, SQLException {
    if (offset == 0) make(copyId);
    else if (!outgoing.containsKey(copyId))
      throw new IOException("the copy in progress no longer exists");
    outgoing.put(copyId, System.nanoTime());
    byte[] piece;
    try (InputStream in = Files.newInputStream(outgoing(copyId).file())) {
      in.skipNBytes(offset);
      piece = in.readNBytes(maxBytes);
    }
    if (piece.length == 0) delete(copyId);
    return piece;
  }

  private Database outgoing(long copyId) {
    return database.sibling(".copy-" + Long.toHexString(copyId));
  }

  private void make(long copyId) throws IOException, SQLException {
    delete(copyId);
    if (outgoing.size() >= MOST_AT_ONCE)
      throw new IOException("%d copies are already in progress".formatted(outgoing.size()));
    Database copy = outgoing(copyId);
    copy.prepareFile();
    try (Connection connection = database.openForReading();
        PreparedStatement vacuum = connection.prepareStatement("VACUUM INTO ?")) {
      vacuum.setString(1, copy.file().toString());
      vacuum.execute();
    } catch (SQLException e) {
      copy.delete();
      throw e;
    }
  }

  private void delete(long copyId) throws IOException {
    outgoing.remove(copyId);
    outgoing(copyId).delete();
  }

  /// Deletes outgoing copies that are abandoned.
  ///
  /// @return whether others are left
  public boolean deleteAbandoned() throws IOException {
    for (long copyId : List.copyOf(outgoing.keySet()))
      if (System.nanoTime() - requireNonNull(outgoing.get(copyId)) >= PATIENCE.toNanos())
        delete(copyId);
    return !outgoing.isEmpty();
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
      database.delete();
      Files.move(incoming.file(), database.file(), StandardCopyOption.ATOMIC_MOVE);
      syncDirectory();
    } catch (IOException e) {
      // On a full disk the half of a copy would be in the way of everything else.
      incoming.delete();
      throw e;
    }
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
    outgoing.clear();
    Path directory = database.directory();
    if (!Files.isDirectory(directory)) return;
    try (DirectoryStream<Path> files =
        Files.newDirectoryStream(directory, incoming.file().getFileName() + "*")) {
      for (Path file : files) Files.deleteIfExists(file);
    }
  }
}
