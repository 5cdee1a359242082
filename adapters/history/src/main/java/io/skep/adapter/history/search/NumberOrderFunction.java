package io.skep.adapter.history.search;

import io.skep.domain.search.JsonMembers;
import java.math.BigDecimal;
import java.sql.Connection;
import java.sql.SQLException;
import org.sqlite.Function;

/// An SQL function that compares two JSON numbers exactly. It gives -1, 0 or 1, or `NULL` if the
/// first is not a [JsonMembers#NUMBER]. SQLite's own numbers have only 64 bits.
final class NumberOrderFunction extends Function {
  static final String NAME = "compare_numbers";

  private NumberOrderFunction() {}

  static void addTo(Connection connection) throws SQLException {
    Function.create(connection, NAME, new NumberOrderFunction(), 2, Function.FLAG_DETERMINISTIC);
  }

  @Override
  protected void xFunc() throws SQLException {
    String json = value_text(0);
    if (json == null || !JsonMembers.isNumber(json)) result();
    else result(new BigDecimal(json).compareTo(new BigDecimal(value_text(1))));
  }
}
