package io.skep.adapter.history.search;

import io.skep.adapter.history.store.FieldSource;
import io.skep.adapter.history.store.Table;
import io.skep.domain.search.Condition;
import io.skep.domain.search.Cursor;
import io.skep.domain.search.Entity;
import io.skep.domain.search.Field;
import io.skep.domain.search.FieldType;
import io.skep.domain.search.Order;
import io.skep.domain.search.Page;
import io.skep.domain.search.Search;
import io.skep.domain.search.Tally;
import io.skep.domain.search.Use;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/// The statements of searches. The searched entity's row is called `t`.
final class SearchSql {
  private static final String ROW = "t";

  /// Times that every item has, so that an index by them serves both directions.
  private static final Set<String> ALWAYS_THERE =
      Set.of("startDate", "creationDate", "creationTime", "evaluationDate");

  private final Sql sql = new Sql();
  private final Entity entity;

  private SearchSql(Entity entity) {
    this.entity = entity;
  }

  /// Gives number and values of each hit of the page, for [Page#before] in the opposite order.
  ///
  /// @param isFrequent see [ConditionSql]
  static Sql page(Search search, boolean isFrequent) {
    var statement = new SearchSql(search.entity());
    statement.select(search.whole());
    statement.from(search.condition(), isFrequent);
    return statement.cut(search);
  }

  /// The same out of the hits that [#totalWithHits] gave, without testing the condition again.
  static Sql page(Search search, String hits) {
    var statement = new SearchSql(search.entity());
    statement.select(search.whole());
    statement.sql.add(" FROM ").add(Table.of(search.entity()).name());
    statement.sql.add(" t WHERE t.id IN (SELECT value FROM json_each(").bind(hits).add("))");
    return statement.cut(search);
  }

  /// Like [#total], and gives the numbers of the hits as a JSON array.
  static Sql totalWithHits(Search search, int most) {
    var statement = new SearchSql(search.entity());
    statement.sql.add("SELECT count(*), json_group_array(id) FROM (SELECT t.id");
    statement.from(search.condition(), false);
    return statement.sql.add(" LIMIT ").add(most).add(")");
  }

  /// Gives how many hits there are on all pages, and `NULL`.
  ///
  /// @param most where counting stops
  static Sql total(Search search, int most) {
    var statement = new SearchSql(search.entity());
    statement.sql.add("SELECT count(*), NULL FROM (SELECT 1");
    statement.from(search.condition(), false);
    return statement.sql.add(" LIMIT ").add(most).add(")");
  }

  /// Gives the values and the count of each group.
  static Sql count(Tally tally) {
    var statement = new SearchSql(tally.entity());
    Sql sql = statement.sql.add("SELECT ");
    for (Field field : tally.by()) sql.add(statement.valueOfMany(field)).add(", ");
    if (tally.distinct() == null) {
      sql.add("count(*)");
    } else {
      String value = statement.value(tally.distinct());
      // No value counts as one more.
      sql.add("count(DISTINCT ").add(value).add(") + max(").add(value).add(" IS NULL)");
    }
    statement.from(tally.condition(), false);
    sql.add(" GROUP BY ");
    for (int i = 0; i < tally.by().size(); i++) sql.add(i == 0 ? "" : ", ").add(i + 1L);
    return sql;
  }

  /// Gives number and values of all items with one of some keys, whole and in no order.
  ///
  /// @param column that has the key
  static String all(Entity entity, String column, Collection<Long> keys) {
    var statement = new SearchSql(entity);
    statement.select(true);
    return keys.stream()
        .map(String::valueOf)
        .collect(
            Collectors.joining(
                ",",
                "%s FROM %s t WHERE t.%s IN ("
                    .formatted(statement.sql.text(), Table.of(entity).name(), column),
                ")"));
  }

  private void select(boolean whole) {
    sql.add("SELECT t.id");
    for (Field field : entity.fields()) sql.add(", ").add(whole ? value(field) : shortValue(field));
  }

  /// Sorts, and limits to the page.
  private Sql cut(Search search) {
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

  private String shortValue(Field field) {
    if (field.is(Use.DETAIL)) return "NULL";
    return field.is(Use.CUT)
        ? "substr(%s, 1, %d)".formatted(value(field), Field.CUT_CHARS)
        : value(field);
  }

  private void from(Condition condition, boolean isFrequent) {
    sql.add(" FROM ").add(Table.of(entity).name()).add(" t WHERE ");
    new ConditionSql(sql, isFrequent).add(condition, entity, ROW);
  }

  private String value(Field field) {
    return FieldSource.expression(entity, field, ROW);
  }

  /// The value, if it is asked for of many items of which few have it.
  private String valueOfMany(Field field) {
    String ifTrue = FieldSource.ifTrue(entity, field, ROW);
    return ifTrue == null ? value(field) : "(" + ifTrue + " AND " + value(field) + ")";
  }

  private void order(List<Order> orders, boolean isBackwards) {
    sql.add(" ORDER BY ");
    for (Order order : orders)
      sql.add(sortValue(order.field())).add(order.isDescending() != isBackwards ? " DESC, " : ", ");
    sql.add(isBackwards ? "t.id DESC" : "t.id");
  }

  /// Enumerations are written as numbers, and sorted by name.
  private String sortValue(Field field) {
    if (field.type() != FieldType.CHOICE) return value(field);
    var ranks = new StringBuilder("CASE ").append(value(field));
    for (int i = 0; i < field.choices().size(); i++)
      ranks.append(" WHEN ").append(i).append(" THEN ").append(rank(field, field.choices().get(i)));
    return ranks.append(" END").toString();
  }

  private static long rank(Field field, String choice) {
    return field.choices().stream().filter(other -> other.compareTo(choice) < 0).count();
  }

  /// What comes after a place in the order, or in front of it if that is gone through backwards.
  private void beyond(Cursor cursor, List<Order> orders, int i, boolean isBackwards) {
    if (i == orders.size()) {
      sql.add(isBackwards ? "t.id < " : "t.id > ").add(cursor.id());
      return;
    }
    Order order = orders.get(i);
    String value = sortValue(order.field());
    Object place = cursor.values().get(i);
    if (place instanceof String choice && order.field().type() == FieldType.CHOICE)
      place = rank(order.field(), choice);
    boolean isFalling = order.isDescending() != isBackwards;
    sql.add("(");
    if (isFalling && place != null && isAlwaysThere(order.field()))
      sql.add(value).add(" <= ").bind(place).add(" AND ");
    if (!isFalling && place != null) sql.add(value).add(" >= ").bind(place).add(" AND ");
    sql.add("(");
    if (place == null) {
      // No value comes before all others.
      sql.add(isFalling ? "0" : value + " IS NOT NULL");
    } else if (isFalling) {
      sql.add("coalesce(").add(value).add(" < ").bind(place).add(", 1)");
    } else {
      sql.add(value).add(" > ").bind(place);
    }
    sql.add(" OR ").add(value).add(" IS ").bind(place).add(" AND ");
    beyond(cursor, orders, i + 1, isBackwards);
    sql.add("))");
  }

  private boolean isAlwaysThere(Field field) {
    return ALWAYS_THERE.contains(field.name()) && entity != Entity.BATCH_OPERATION;
  }
}
