package io.skep.adapter.history.search;

import io.skep.domain.search.Wildcards;
import java.sql.Connection;
import java.sql.SQLException;
import org.sqlite.Function;

/// An SQL function that compares a text with a pattern of [Wildcards], in a time that a user's
/// pattern cannot stretch.
final class Fits extends Function {
  static final String NAME = "fits";

  private Fits() {}

  static void addTo(Connection connection) throws SQLException {
    Function.create(connection, NAME, new Fits(), 2, Function.FLAG_DETERMINISTIC);
  }

  @Override
  protected void xFunc() throws SQLException {
    String text = value_text(1);
    if (text == null) result();
    else result(Wildcards.matches(value_text(0), text) ? 1 : 0);
  }
}
