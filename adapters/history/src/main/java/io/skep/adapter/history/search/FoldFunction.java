package io.skep.adapter.history.search;

import io.skep.domain.search.CaseFolding;
import io.skep.domain.search.Words;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.function.UnaryOperator;
import org.sqlite.Function;

/// [CaseFolding] and [Words] as SQL functions. SQLite's own `lower` knows only ASCII.
final class FoldFunction extends Function {
  static final String CASE = "fold_case";
  static final String ACCENTS = "fold_accents";

  private final UnaryOperator<String> fold;

  private FoldFunction(UnaryOperator<String> fold) {
    this.fold = fold;
  }

  static void addTo(Connection connection) throws SQLException {
    create(connection, CASE, new FoldFunction(CaseFolding::fold), 1, FLAG_DETERMINISTIC);
    create(connection, ACCENTS, new FoldFunction(Words::fold), 1, FLAG_DETERMINISTIC);
  }

  @Override
  protected void xFunc() throws SQLException {
    String text = value_text(0);
    if (text == null) result();
    else result(fold.apply(text));
  }
}
