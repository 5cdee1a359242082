package io.skep.adapter.history.store.copy;

import io.skep.adapter.history.store.Database;
import io.skep.domain.protocol.PeerCall.CopyHistory;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/// Sends and receives copies of a partition's history between brokers, using temporary files next
/// to the database. Not thread-safe, unless a method says otherwise.
public final class DatabaseCopies {

  private final Database database;
  private final Database incoming;
  private final OutgoingCopies outgoing;
  private @Nullable IncomingCopy receiving;

  /// @param nanoTime as [System#nanoTime]
  public DatabaseCopies(Database database, LongSupplier nanoTime) {
    this.database = database;
    this.incoming = database.sibling(".copy");
    this.outgoing = new OutgoingCopies(database, nanoTime);
  }

  /// Reads a piece of an outgoing copy; repeated reads return the same bytes. The copy is created
  /// for the first piece, and deleted after the last.
  ///
  /// @param position the position up to which the database is complete now
  /// @return an empty array after the last piece
  /// @throws IOException also if the copy was abandoned, or too many copies are in progress
  public byte[] read(CopyHistory wanted, long position, int maxBytes)
      throws IOException, SQLException {
    return outgoing.read(wanted, position, maxBytes);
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

  /// Writes a piece of an incoming copy. The final empty piece replaces the database with the copy,
  /// so the database's writer must be stopped.
  ///
  /// @param offset in bytes; 0 begins a copy
  public void receive(long offset, byte[] piece) throws IOException {
    try {
      if (offset == 0 || receiving == null) receiving = new IncomingCopy(database, incoming);
      receiving.receive(offset, piece);
    } catch (IOException e) {
      // On a full disk, a partial copy would block all other writes.
      deleteIncoming();
      throw e;
    }
  }

  /// Deletes an incomplete incoming copy.
  public void deleteIncoming() throws IOException {
    receiving = null;
    incoming.delete();
  }

  /// Deletes all copies, including those that an earlier process has left.
  public void deleteAll() throws IOException {
    receiving = null;
    outgoing.deleteAll();
    Path directory = database.directory();
    if (!Files.isDirectory(directory)) return;
    try (DirectoryStream<Path> files =
        Files.newDirectoryStream(directory, incoming.file().getFileName() + "*")) {
      for (Path file : files) Files.deleteIfExists(file);
    }
  }
}
