package io.skep.adapter.history.store.copy;

import io.skep.adapter.history.store.Coverage;
import io.skep.adapter.history.store.Database;
import io.skep.adapter.history.store.segment.Segment;
import io.skep.adapter.history.store.segment.SegmentCatalog;
import io.skep.adapter.history.store.segment.SegmentFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import org.sqlite.SQLiteConnection;
import org.sqlite.SQLiteErrorCode;

/// A snapshot of a database while the writer goes on: an open read transaction. SQLite's
/// write-ahead log grows until it is closed.
public final class DatabaseSnapshot implements AutoCloseable {
  private final Connection connection;
  private final SegmentFiles segments;
  private final SegmentFiles.Hold hold;

  public DatabaseSnapshot(Database database) throws SQLException {
    connection = database.openForReading();
    segments = database.segments();
    hold = segments.hold();
    try {
      connection.setAutoCommit(false);
      // The transaction begins with what it reads first.
      var _ = Coverage.read(connection);
    } catch (SQLException e) {
      close();
      throw e;
    }
  }

  /// Writes it to a new file, for the user of this process alone. The segments get second names
  /// beside that file.
  ///
  /// @throws SegmentLoss if a segment is missing or has the wrong length
  public void writeTo(Path file) throws SQLException, IOException {
    var target = new Database(file);
    target.prepareFile();
    for (Segment segment : new SegmentCatalog(connection).written()) {
      if (!segments.has(segment)) segments.verify(segment.file());
      segments.linkInto(target.segments(), segment.file());
    }
    int result =
        connection
            .unwrap(SQLiteConnection.class)
            .getDatabase()
            .backup("main", file.toString(), null);
    if (result != SQLiteErrorCode.SQLITE_OK.code)
      throw new IOException(SQLiteErrorCode.getErrorCode(result).message);
  }

  @Override
  public void close() throws SQLException {
    hold.close();
    connection.close();
  }
}
