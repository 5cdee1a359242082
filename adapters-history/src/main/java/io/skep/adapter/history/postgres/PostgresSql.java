package io.skep.adapter.history.postgres;

import io.skep.adapter.history.search.Sql;
import io.skep.adapter.history.store.LocalStart;
import io.skep.adapter.history.store.Removal;
import io.skep.domain.search.Condition;
import io.skep.domain.search.Cursor;
import io.skep.domain.search.Entity;
import io.skep.domain.search.Field;
import io.skep.domain.search.Order;
import io.skep.domain.search.Page;
import io.skep.domain.search.Search;
import io.skep.domain.search.Tally;
import io.skep.domain.search.Use;
import java.util.List;
import java.util.Set;

/// The statements of searches in what has left a partition's local files. The searched entity's row
/// is called `t`.
final class PostgresSql {
  private static final String ROW = "t";

  /// Times that every item has, so that an index by them serves both directions.
  private static final Set<String> ALWAYS_THERE =
      Set.of("startDate", "creationDate", "creationTime", "evaluationDate");

  private final Sql sql = new Sql();
  private final Entity entity;
  private final String id;

  private PostgresSql(Entity entity) {
    this.entity = entity;
    this.id = ROW + "." + PostgresTable.id(entity);
  }

  /// Gives number and values of each hit of the page, for [Page#before] in the opposite order.
  static Sql page(int partitionId, LocalStart start, Search search) {
    return new PostgresSql(search.entity()).select(partitionId, start, search);
  }

  /// Gives how many hits there are on all pages.
  ///
  /// @param most where counting stops
  static Sql total(int partitionId, LocalStart start, Search search, int most) {
    var statement = new PostgresSql(search.entity());
    statement.sql.add("SELECT count(*) FROM (SELECT 1");
    statement.from(partitionId, start, search.condition());
    return statement.sql.add(" LIMIT ").add(most).add(") counted");
  }

  /// Gives the values and the count of each group.
  static Sql count(int partitionId, LocalStart start, Tally tally) {
    var statement = new PostgresSql(tally.entity());
    Sql sql = statement.sql.add("SELECT ");
    for (Field field : tally.by()) sql.add(statement.value(field)).add(", ");
    if (tally.distinct() == null) {
      sql.add("count(*)");
    } else {
      String value = statement.value(tally.distinct());
      // No value counts as one more.
      sql.add("count(DISTINCT ").add(value);
      sql.add(") + max(CASE WHEN ").add(value).add(" IS NULL THEN 1 ELSE 0 END)");
    }
    statement.from(partitionId, start, tally.condition());
    sql.add(" GROUP BY ");
    for (int i = 0; i < tally.by().size(); i++) sql.add(i == 0 ? "" : ", ").add(i + 1L);
    return sql;
  }

  private Sql select(int partitionId, LocalStart start, Search search) {
    sql.add("SELECT ").add(id);
    for (Field field : entity.fields())
      sql.add(", ").add(!search.whole() && field.is(Use.DETAIL) ? "NULL" : shown(field, search));
    from(partitionId, start, search.condition());
    Page page = search.page();
    boolean isBackwards = page.after() == null && page.before() != null;
    Cursor cursor = isBackwards ? page.before() : page.after();
    if (cursor != null) {
      sql.add(" AND ");
      beyond(cursor, search.orders(), 0, isBackwards);
    }
    order(search.orders(), isBackwards);
    sql.add(" LIMIT ").add(page.limit());
    if (cursor == null && page.from() > 0) sql.add(" OFFSET ").add(page.from());
    return sql;
  }

  private String shown(Field field, Search search) {
    return search.whole() ? value(field) : cut(field);
  }

  private String value(Field field) {
    return ROW + "." + field.name();
  }

  private String cut(Field field) {
    return field.is(Use.CUT)
        ? "left(%s, %d)".formatted(value(field), Field.CUT_CHARS)
        : value(field);
  }

  /// What is still in the local files, or was deleted there, is left out.
  private void from(int partitionId, LocalStart start, Condition condition) {
    sql.add(" FROM ").add(PostgresTable.name(entity)).add(" t WHERE t.");
    sql.add(PostgresTable.PARTITION).add(" = ").add(partitionId);
    if (start.endMs() != Long.MAX_VALUE) {
      sql.add(" AND (t.instanceEnd < ").add(start.endMs());
      sql.add(" OR t.instanceEnd = ").add(start.endMs());
      sql.add(" AND t.processInstanceKey < ").add(start.instanceKey());
      if (entity == Entity.DECISION_INSTANCE) sql.add(" OR t.processInstanceKey IS NULL");
      sql.add(")");
    }
    if (entity == Entity.DECISION_INSTANCE && start.decisionId() != Long.MAX_VALUE)
      sql.add(" AND (t.processInstanceKey IS NOT NULL OR t.id < ").add(start.decisionId()).add(")");
    for (long endMs : Removal.of(Removal.Kind.ENDED_BY, start.removals()))
      sql.add(" AND t.instanceEnd > ").add(endMs);
    leaveOut(PostgresTable.INSTANCE, Removal.of(Removal.Kind.PROCESS_INSTANCE, start.removals()));
    if (entity == Entity.DECISION_INSTANCE)
      leaveOut("id", Removal.of(Removal.Kind.DECISION_INSTANCE, start.removals()));
    sql.add(" AND ");
    new PostgresConditions(sql).add(condition, entity, ROW);
  }

  private void leaveOut(String column, Long[] keys) {
    if (keys.length == 0) return;
    // Some rows have no process instance.
    sql.add(" AND (t.").add(column).add(" = ANY(").bind(keys).add(")) IS NOT TRUE");
  }

  /// No value comes before all others.
  private void order(List<Order> orders, boolean isBackwards) {
    sql.add(" ORDER BY ");
    for (Order order : orders) {
      boolean isFalling = order.isDescending() != isBackwards;
      sql.add(cut(order.field())).add(isFalling ? " DESC NULLS LAST, " : " NULLS FIRST, ");
    }
    sql.add(id).add(isBackwards ? " DESC" : "");
  }

  /// What comes after a place in the order, or in front of it if that is gone through backwards.
  private void beyond(Cursor cursor, List<Order> orders, int i, boolean isBackwards) {
    if (i == orders.size()) {
      sql.add(id).add(isBackwards ? " < " : " > ").add(cursor.id());
      return;
    }
    Order order = orders.get(i);
    String value = cut(order.field());
    Object place = PostgresConditions.parameter(cursor.values().get(i));
    boolean isFalling = order.isDescending() != isBackwards;
    if (place == null) {
      sql.add("(").add(isFalling ? "" : value + " IS NOT NULL OR ").add(value);
      sql.add(" IS NULL AND ");
    } else {
      // First what an index can be used for.
      sql.add("(");
      if (!isFalling) sql.add(value).add(" >= ").bind(place).add(" AND (");
      else if (ALWAYS_THERE.contains(order.field().name()))
        sql.add(value).add(" <= ").bind(place).add(" AND (");
      else sql.add("(").add(value).add(" IS NULL OR ");
      sql.add(value).add(isFalling ? " < " : " > ").bind(place);
      sql.add(" OR ").add(value).add(" = ").bind(place).add(" AND ");
    }
    beyond(cursor, orders, i + 1, isBackwards);
    sql.add(place == null ? ")" : "))");
  }
}
