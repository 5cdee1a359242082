package io.skep.adapter.history.search;

import io.skep.adapter.history.store.FieldSource;
import io.skep.domain.view.ErrorPatterns;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.function.UnaryOperator;
import org.sqlite.Function;

/// [ErrorPatterns] as an SQLite function. Patterns are computed instead of stored, so they are
/// available for files of all versions.
final class ErrorPatternFunction extends Function {

  private final UnaryOperator<String> pattern;

  // The incidents of one fault often have the same message, and a connection has one thread.
  private String lastMessage = "";
  private String lastPattern = "";

  private ErrorPatternFunction(UnaryOperator<String> pattern) {
    this.pattern = pattern;
  }

  static void addTo(Connection connection) throws SQLException {
    add(connection, FieldSource.ERROR_PATTERN, ErrorPatterns::of);
    add(connection, FieldSource.ERROR_CAUSE, ErrorPatterns::causeOf);
  }

  private static void add(Connection connection, String name, UnaryOperator<String> pattern)
      throws SQLException {
    Function.create(
        connection, name, new ErrorPatternFunction(pattern), 1, Function.FLAG_DETERMINISTIC);
  }

  @Override
  protected void xFunc() throws SQLException {
    String message = value_text(0);
    if (message == null) {
      result();
      return;
    }
    if (!message.equals(lastMessage)) {
      lastPattern = pattern.apply(message);
      lastMessage = message;
    }
    result(lastPattern);
  }
}
