package io.skep.adapter.history.search;

import io.skep.domain.search.CaseFolding;
import java.sql.Connection;
import java.sql.SQLException;
import org.sqlite.Function;

/// [CaseFolding] as an SQL function. SQLite's own `lower` knows only ASCII.
final class FoldFunction extends Function {
  static final String NAME = "fold_case";

  private FoldFunction() {}

  static void addTo(Connection connection) throws SQLException {
    Function.create(connection, NAME, new FoldFunction(), 1, Function.FLAG_DETERMINISTIC);
  }

  @Override
  protected void xFunc() throws SQLException {
    String text = value_text(0);
    if (text == null) result();
    else result(CaseFolding.fold(text));
  }
}
