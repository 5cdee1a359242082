package io.skep.adapter.history.store.copy;

import io.skep.adapter.history.store.Coverage;
import io.skep.adapter.history.store.Database;
import io.skep.adapter.history.store.DatabaseDamage;
import io.skep.adapter.history.store.segment.SegmentCatalog;
import io.skep.adapter.history.store.segment.SegmentFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import org.sqlite.SQLiteConnection;
import org.sqlite.SQLiteErrorCode;

/// A consistent snapshot of a database for copying it while the writer continues. It is an open
/// read transaction, so SQLite's write-ahead log grows until the snapshot is closed.
public final class DatabaseSnapshot implements AutoCloseable {
  private final Database database;
  private final Connection connection;
  private final SegmentFiles segments;
  private final SegmentFiles.Hold hold;

  public DatabaseSnapshot(Database database) throws SQLException {
    this.database = database;
    connection = database.openForReading();
    segments = database.segments();
    hold = segments.hold();
    try {
      connection.setAutoCommit(false);
      // The first read starts the transaction.
      var _ = Coverage.read(connection);
    } catch (SQLException e) {
      close();
      throw e;
    }
  }

  /// Writes the snapshot to a new file with owner-only permissions, and hard-links or copies the
  /// segments and runs next to it.
  ///
  /// @throws SegmentLoss if a segment is missing or has the wrong length
  public void writeTo(Path file) throws SQLException, IOException {
    var target = new Database(file);
    target.prepareFile();
    int result =
        connection
            .unwrap(SQLiteConnection.class)
            .getDatabase()
            .backup("main", file.toString(), null);
    if (result != SQLiteErrorCode.SQLITE_OK.code)
      throw new IOException(SQLiteErrorCode.getErrorCode(result).message);
    DatabaseDamage.checkCopy(target, database);
    for (var each : new SegmentCatalog(connection).files().entrySet()) {
      if (!segments.has(each.getKey(), each.getValue())) segments.verify(each.getKey());
      segments.linkInto(target.segments(), each.getKey());
    }
  }

  @Override
  public void close() throws SQLException {
    hold.close();
    connection.close();
  }
}
