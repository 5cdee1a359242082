package io.skep.adapter.history.search;

import io.skep.domain.search.Wildcards;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.function.BooleanSupplier;
import org.sqlite.Function;

/// An SQL function that compares a text with a pattern of [Wildcards], and that stops when its
/// search is cancelled.
final class WildcardFunction extends Function {
  static final String NAME = "fits";

  private final BooleanSupplier isCancelled;

  private WildcardFunction(BooleanSupplier isCancelled) {
    this.isCancelled = isCancelled;
  }

  static void addTo(Connection connection, BooleanSupplier isCancelled) throws SQLException {
    Function.create(
        connection, NAME, new WildcardFunction(isCancelled), 2, Function.FLAG_DETERMINISTIC);
  }

  @Override
  protected void xFunc() throws SQLException {
    String text = value_text(1);
    if (text == null) {
      result();
      return;
    }
    boolean fits = Wildcards.matches(value_text(0), text, isCancelled);
    if (isCancelled.getAsBoolean()) error("interrupted");
    else result(fits ? 1 : 0);
  }
}
