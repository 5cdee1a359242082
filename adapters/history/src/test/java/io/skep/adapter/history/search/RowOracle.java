package io.skep.adapter.history.search;

import io.skep.adapter.history.sql.Dialect;
import io.skep.adapter.history.sql.ResultReader;
import io.skep.adapter.history.sql.SearchSql;
import io.skep.adapter.history.sql.Statements;
import io.skep.adapter.history.store.Table;
import io.skep.domain.search.Hits;
import io.skep.domain.search.Search;
import io.skep.domain.search.Tally;
import io.skep.domain.view.Entity;
import io.skep.domain.view.ErrorPatterns;
import io.skep.domain.view.field.Field;
import io.skep.port.out.history.Cancellation;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

/// Answers queries from rows with SQL alone, as release 0.5 does. It shares no definition of a
/// field and no evaluation of a condition with runs and blocks. The rows must have their full
/// texts.
public final class RowOracle {
  private static final Map<Entity, String> VIEWS =
      Map.of(
          Entity.TASK, TaskRows.select(),
          Entity.WAIT_STATE, WaitStateRows.select(),
          Entity.SEQUENCE_FLOW,
              "SELECT i.id + f.key AS id, f.value AS place, i.id AS processInstanceKey FROM process_instance i, json_each('[' || i.flows || ']') f");

  private static final Dialect DIALECT =
      (Dialect)
          Proxy.newProxyInstance(
              Dialect.class.getClassLoader(),
              new Class<?>[] {Dialect.class},
              (proxy, method, arguments) ->
                  switch (method.getName()) {
                    case "value" ->
                        RowFields.expression(
                            (Entity) arguments[0], (Field) arguments[1], (String) arguments[2]);
                    case "locate" -> InvocationHandler.invokeDefault(proxy, method, arguments);
                    default -> method.invoke(SqliteDialect.PLAIN, arguments);
                  });

  private final ResultReader reader;

  public RowOracle(Connection rows) throws SQLException {
    FoldFunction.addTo(rows);
    NumberOrderFunction.addTo(rows);
    WildcardFunction.addTo(rows, () -> false);
    addFunction(rows, "error_pattern", ErrorPatterns::of);
    addFunction(rows, "error_cause", ErrorPatterns::causeOf);
    for (var view : VIEWS.entrySet())
      Statements.execute(
          rows, "CREATE TEMP VIEW " + Table.of(view.getKey()) + " AS " + view.getValue());
    reader = new ResultReader(rows, DIALECT, Cancellation.NEVER);
  }

  private static void addFunction(Connection rows, String name, UnaryOperator<String> function)
      throws SQLException {
    org.sqlite.Function.create(
        rows,
        name,
        new org.sqlite.Function() {
          @Override
          protected void xFunc() throws SQLException {
            if (value_text(0) == null) result();
            else result(function.apply(value_text(0)));
          }
        });
  }

  /// The SQL expression for a field of the row `t`.
  public static String value(Entity entity, Field field) {
    return DIALECT.value(entity, field, SearchSql.ROW);
  }

  public Hits search(Search search) throws SQLException {
    SearchSql all = SearchSql.of(DIALECT, search.entity(), search.condition());
    return reader.page(
        all,
        search,
        reader.one(all.total(ResultReader.MOST_COUNTED + 1), row -> row.getLong(1)),
        ResultReader.MOST_COUNTED);
  }

  public List<Tally.Group> count(Tally tally) throws SQLException {
    return reader.groups(SearchSql.of(DIALECT, tally.entity(), tally.condition()), tally);
  }
}
