package io.skep.adapter.history.search;

import io.skep.adapter.history.store.FieldSource;
import io.skep.domain.view.ErrorPatterns;
import java.sql.Connection;
import java.sql.SQLException;
import org.sqlite.Function;

/// [ErrorPatterns] as an SQLite function. Patterns are computed instead of stored, so they are
/// available for files of all versions.
final class ErrorPatternFunction extends Function {

  private ErrorPatternFunction() {}

  static void addTo(Connection connection) throws SQLException {
    Function.create(
        connection,
        FieldSource.ERROR_PATTERN,
        new ErrorPatternFunction(),
        1,
        Function.FLAG_DETERMINISTIC);
  }

  @Override
  protected void xFunc() throws SQLException {
    String message = value_text(0);
    if (message == null) result();
    else result(ErrorPatterns.of(message));
  }
}
