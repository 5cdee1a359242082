package io.skep.adapter.history.sql;

import io.skep.domain.search.Bins;
import io.skep.domain.search.Cursor;
import io.skep.domain.search.Order;
import io.skep.domain.search.Page;
import io.skep.domain.search.Search;
import io.skep.domain.search.Tally;
import io.skep.domain.view.Entity;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Field;
import io.skep.domain.view.field.FieldType;
import io.skep.domain.view.field.Use;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Builds the SQL statements that search and count the items of an entity, for any [Dialect].
/// Paging uses cursors on the sort values.
///
/// @param where selects the matching items
public record SearchSql(Dialect dialect, Entity entity, Where where) {
  /// The table alias of the searched item.
  public static final String ROW = "t";

  /// Adds a condition on [#ROW] that can be combined with `AND`.
  @FunctionalInterface
  public interface Where {
    void addTo(Sql sql);
  }

  /// One sort key of the order in which rows are read.
  ///
  /// @param place the cursor's value; `null` if there is no cursor or it has no value
  private record Step(Field field, String value, boolean isFalling, @Nullable Object place) {}

  /// Creates the builder for the items that match a condition.
  public static SearchSql of(Dialect dialect, Entity entity, Condition condition) {
    return new SearchSql(
        dialect, entity, sql -> new ConditionSql(sql, dialect).add(condition, entity, ROW));
  }

  /// Builds the query for the number of matches.
  ///
  /// @param most the count limit
  public Sql total(int most) {
    Sql sql = new Sql().add("SELECT count(*) FROM (SELECT " + id() + " AS id");
    return from(sql).add(" LIMIT ").add(most).add(") counted");
  }

  /// Builds the query for up to `most` distinct values of a field.
  public Sql distinct(Field field, int most) {
    return from(new Sql().add("SELECT DISTINCT " + value(field))).add(" LIMIT ").add(most);
  }

  /// Builds the query for the values and the count of each group. A group may span several rows,
  /// see [Dialect#source].
  Sql count(Tally tally) {
    Sql sql = new Sql().add("SELECT ");
    for (Field field : tally.by()) sql.add(value(field)).add(", ");
    if (tally.bins() != null) sql.add(BinSql.of(tally.bins(), this::value)).add(", ");
    if (tally.distinct() == null) {
      sql.add("count(*)");
    } else {
      String value = value(tally.distinct());
      // NULL counts as one more distinct value.
      sql.add("count(DISTINCT ").add(value);
      sql.add(") + max(CASE WHEN ").add(value).add(" IS NULL THEN 1 ELSE 0 END)");
    }
    from(sql).add(" GROUP BY ");
    var keys = new LinkedHashSet<String>();
    for (int i = 0; i < tally.by().size(); i++) {
      // Distinct counts cannot be added up, so the group must not be split.
      String source =
          tally.distinct() == null ? dialect.source(entity, tally.by().get(i), ROW) : null;
      keys.add(source == null ? Integer.toString(i + 1) : source);
    }
    // An extreme is an aggregate of its group.
    if (tally.bins() != null && !(tally.bins() instanceof Bins.OfExtreme))
      keys.add(Integer.toString(tally.by().size() + 1));
    return sql.add(String.join(", ", keys));
  }

  /// Builds the query for the ID and fields of every match, unordered.
  Sql all(boolean whole) {
    Sql sql = new Sql().add("SELECT ").add(id());
    for (Field field : entity.fields()) {
      sql.add(", ");
      if (whole) sql.add(value(field));
      else sql.add(field.is(Use.DETAIL) ? "NULL" : cut(field));
    }
    return from(sql);
  }

  /// Builds the queries for the IDs and fields of a page, in reverse order for [Page#before]. Each
  /// query continues where the previous one ended; the first is usually enough.
  List<Sql> page(Search search) {
    List<Step> steps = steps(search);
    var statements = new ArrayList<Sql>();
    for (Where stretch : stretches(steps, search.page())) {
      Sql sql = all(search.whole());
      stretch.addTo(sql);
      statements.add(limit(order(sql, steps, search.page()), search.page()));
    }
    return statements;
  }

  /// The ranges that are searched for a page, in order. Each adds a condition that starts with
  /// `AND`, or nothing.
  private List<Where> stretches(List<Step> steps, Page page) {
    Cursor cursor = cursor(page);
    if (cursor == null) return List.of(_ -> {});
    String ifEqual = id() + (page.before() != null ? " < " : " > ") + cursor.id();
    Where beyond = sql -> beyond(sql.add(" AND "), steps, ifEqual);
    if (steps.isEmpty()) return List.of(beyond);
    Step first = steps.getFirst();
    Object place = first.place;
    if (!first.isFalling || place == null || first.field.type() != FieldType.DATE)
      return List.of(beyond);
    // An index on a time serves "<= x", but not "<= x OR IS NULL".
    return List.of(
        sql -> beyond.addTo(sql.add(" AND " + first.value + " <= ").bind(place)),
        sql -> sql.add(" AND " + first.value + " IS NULL"));
  }

  private static @Nullable Cursor cursor(Page page) {
    return page.before() != null ? page.before() : page.after();
  }

  private static long skipped(Page page) {
    return cursor(page) == null ? page.from() : 0;
  }

  private static Sql limit(Sql sql, Page page) {
    sql.add(" LIMIT ").add(page.limit());
    return skipped(page) > 0 ? sql.add(" OFFSET ").add(skipped(page)) : sql;
  }

  /// Long texts are sorted by their prefix, because cursors contain only that prefix.
  private List<Step> steps(Search search) {
    List<Order> orders = search.orders();
    Cursor cursor = cursor(search.page());
    boolean isBackwards = search.page().before() != null;
    var steps = new ArrayList<Step>();
    var seen = new HashSet<Field>();
    for (int i = 0; i < orders.size(); i++) {
      Field field = orders.get(i).field();
      if (!seen.add(field)) continue;
      Object place = cursor == null ? null : cursor.values().get(i);
      steps.add(
          new Step(
              field,
              dialect.sortValue(field, cut(field)),
              orders.get(i).isDescending() != isBackwards,
              place == null ? null : dialect.sortParameter(field, place)));
    }
    return steps;
  }

  /// `NULL` sorts lower than every value.
  private Sql order(Sql sql, List<Step> steps, Page page) {
    sql.add(" ORDER BY ");
    for (Step step : steps)
      sql.add(step.value).add(step.isFalling ? " DESC NULLS LAST, " : " NULLS FIRST, ");
    return sql.add(id()).add(page.before() != null ? " DESC" : "");
  }

  /// Adds the test whether a row is read after the cursor.
  ///
  /// @param ifEqual decides if all values are those of the cursor
  private static void beyond(Sql sql, List<Step> steps, String ifEqual) {
    if (steps.isEmpty()) {
      sql.add(ifEqual);
      return;
    }
    Step step = steps.getFirst();
    String value = step.value;
    if (step.place == null) {
      sql.add(step.isFalling ? "((" : "((" + value + " IS NOT NULL OR ");
      sql.add(value + " IS NULL AND ");
    } else {
      if (step.isFalling) {
        sql.add("((" + value + " IS NULL OR " + value + " < ").bind(step.place);
      } else {
        // The condition that can use an index comes first.
        sql.add("(" + value + " >= ").bind(step.place);
        sql.add(" AND (" + value + " > ").bind(step.place);
      }
      sql.add(" OR " + value + " = ").bind(step.place).add(" AND ");
    }
    beyond(sql, steps.subList(1, steps.size()), ifEqual);
    sql.add("))");
  }

  private Sql from(Sql sql) {
    where.addTo(sql.add(" FROM " + dialect.table(entity) + " " + ROW + " WHERE "));
    return sql;
  }

  private String id() {
    return dialect.id(entity, ROW);
  }

  private String value(Field field) {
    return dialect.value(entity, field, ROW);
  }

  private String cut(Field field) {
    return field.is(Use.CUT)
        ? "substr(" + value(field) + ", 1, " + Field.CUT_CHARS + ")"
        : value(field);
  }
}
