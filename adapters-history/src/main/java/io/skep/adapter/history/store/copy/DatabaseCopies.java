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

/// Copies of a partition's database on their way to and from other brokers, in files beside the
/// database. For one thread at a time.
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

  /// Reads a piece, which is the same each time. The copy is made for the first, and deleted behind
  /// the last.
  ///
  /// @param position up to which the database has everything now
  /// @return empty behind the end
  /// @throws IOException also if the copy was abandoned, or too many are under way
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

  /// Writes a piece of a copy. With the empty piece behind the end, the copy takes the place of the
  /// database, whose writer must be stopped.
  ///
  /// @param offset in bytes; 0 begins a copy
  public void receive(long offset, byte[] piece) throws IOException {
    try {
      if (offset == 0 || receiving == null) receiving = new IncomingCopy(database, incoming);
      receiving.receive(offset, piece);
    } catch (IOException e) {
      // On a full disk the half of a copy would be in the way of everything else.
      deleteIncoming();
      throw e;
    }
  }

  /// Deletes a copy that has not come whole.
  public void deleteIncoming() throws IOException {
    receiving = null;
    incoming.delete();
  }

  /// Deletes all, also those that an earlier process has left.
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
