package io.skep.adapter.history.sql;

import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/// A builder of an SQL statement. Users' values are bound as parameters, never put into its text.
public final class Sql {
  private final StringBuilder text = new StringBuilder();
  private final List<Object> parameters = new ArrayList<>();
  private int aliases;

  /// Adds SQL text.
  ///
  /// @param piece trusted text, never user input
  public Sql add(String piece) {
    text.append(piece);
    return this;
  }

  public Sql add(long number) {
    text.append(number);
    return this;
  }

  /// Adds a value, as a parameter.
  public Sql bind(Object value) {
    text.append('?');
    parameters.add(value);
    return this;
  }

  /// Returns a table alias that is unique in this statement.
  public String alias() {
    return "r" + ++aliases;
  }

  public String text() {
    return text.toString();
  }

  public void bindTo(PreparedStatement statement) throws SQLException {
    for (int i = 0; i < parameters.size(); i++) statement.setObject(i + 1, parameters.get(i));
  }
}
