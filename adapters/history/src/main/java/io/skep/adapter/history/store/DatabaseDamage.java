package io.skep.adapter.history.store;

import java.io.IOException;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.function.BooleanSupplier;
import org.sqlite.ProgressHandler;
import org.sqlite.SQLiteErrorCode;

/// Distinguishes a damaged database, which must be replaced, from a temporarily unavailable one.
public final class DatabaseDamage {
  /// The SQLite instructions between two tests for the cancellation of a check.
  private static final int STEPS = 1_000;

  private DatabaseDamage() {}

  /// Creates an exception that marks the database as damaged.
  public static SQLException of(String reason) {
    return new SQLException(reason, null, SQLiteErrorCode.SQLITE_CORRUPT.code);
  }

  /// Whether a failure or one of its causes shows damage, which reopening the file cannot fix.
  public static boolean isShownBy(Throwable failure) {
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      if (!(cause instanceof SQLException told)) continue;
      // The upper bits of an extended code give details.
      int code = told.getErrorCode() & 0xff;
      if (code == SQLiteErrorCode.SQLITE_CORRUPT.code || code == SQLiteErrorCode.SQLITE_NOTADB.code)
        return true;
    }
    return false;
  }

  /// Checks a new copy of a live file, which nothing else uses.
  ///
  /// @throws SQLException one for which [#isShownBy] is true if the original is damaged
  /// @throws IOException if only the copy is
  public static void checkCopy(Database copy, Database original) throws SQLException, IOException {
    try (Connection connection = copy.openForBuilding()) {
      new TableChecksums(connection).verify();
    } catch (SQLException e) {
      if (!isShownBy(e)) throw e;
      check(original, () -> true);
      throw new IOException("the copy '%s' is damaged: %s".formatted(copy, e.getMessage()));
    }
  }

  /// Checks every page and the [TableChecksums], concurrently with the writer. Takes seconds per
  /// gigabyte.
  ///
  /// @throws SQLException one for which [#isShownBy] is true if the file is damaged, or another if
  ///   the check could not finish
  public static void check(Database database, BooleanSupplier isWanted) throws SQLException {
    try (Connection connection = database.openForReading();
        Statement statement = connection.createStatement()) {
      ProgressHandler.setHandler(
          connection,
          STEPS,
          new ProgressHandler() {
            @Override
            protected int progress() {
              return isWanted.getAsBoolean() ? 0 : 1;
            }
          });
      try (ResultSet found = statement.executeQuery("PRAGMA quick_check(1)")) {
        String result = found.next() ? found.getString(1) : "ok";
        if (!result.equals("ok") && isWanted.getAsBoolean())
          throw of("it is damaged: " + result.replace('\n', ' '));
      }
      new TableChecksums(connection).verify();
    }
  }
}
