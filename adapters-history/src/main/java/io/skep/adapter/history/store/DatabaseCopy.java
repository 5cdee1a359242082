package io.skep.adapter.history.store;

import io.skep.port.out.HistoryFeed;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;

/// A copy of a partition's database on its way to another broker, in a file beside the database.
public final class DatabaseCopy {
  private final Database database;
  private final Database copy;

  /// Of the copy that is there, `null` if none is.
  private Long id;

  public DatabaseCopy(Database database) {
    this.database = database;
    this.copy = new Database(Path.of(database.file() + ".copy"));
  }

  /// Reads a piece. The copy is made for the first, and deleted behind the last.
  ///
  /// @param offset in bytes
  /// @return empty behind the end
  /// @throws IOException also if another copy has taken the place of this one
  public synchronized byte[] read(long copyId, long offset, int maxBytes)
      throws IOException, SQLException {
    if (offset == 0) make(copyId);
    if (id == null || id != copyId) throw new IOException("the copy that was begun is gone");
    try (InputStream in = Files.newInputStream(copy.file())) {
      in.skipNBytes(offset);
      byte[] piece = in.readNBytes(maxBytes);
      if (piece.length == 0) delete();
      return piece;
    }
  }

  private void make(long copyId) throws IOException, SQLException {
    delete();
    copy.prepareFile();
    try (Connection connection = database.openForReading();
        PreparedStatement vacuum = connection.prepareStatement("VACUUM INTO ?")) {
      vacuum.setString(1, copy.file().toString());
      vacuum.execute();
      id = copyId;
    } finally {
      if (id == null) delete();
    }
  }

  /// Puts what comes in place of the database, which nobody may have open.
  ///
  /// @return whether anything came
  public synchronized boolean receive(HistoryFeed.Pieces pieces) throws IOException {
    byte[] piece = pieces.at(0);
    if (piece.length == 0) return false;
    delete();
    copy.prepareFile();
    try (var out = new FileOutputStream(copy.file().toFile())) {
      for (long offset = 0; piece.length > 0; piece = pieces.at(offset)) {
        out.write(piece);
        offset += piece.length;
      }
      out.getFD().sync();
      database.delete();
      Files.move(copy.file(), database.file(), StandardCopyOption.ATOMIC_MOVE);
    } finally {
      delete();
    }
    return true;
  }

  public synchronized void delete() throws IOException {
    id = null;
    copy.delete();
  }
}
