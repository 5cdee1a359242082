package io.skep.adapter.history.search;

import io.skep.adapter.history.sql.ResultReader;
import io.skep.adapter.history.sql.SearchSql;
import io.skep.adapter.history.sql.UncheckedSqlException;
import io.skep.adapter.history.store.FieldSource;
import io.skep.adapter.history.store.Item;
import io.skep.adapter.history.store.Table;
import io.skep.adapter.history.store.rows.RowSchema;
import io.skep.adapter.history.store.rows.RowTables;
import io.skep.adapter.history.store.run.LongText;
import io.skep.adapter.history.store.segment.SegmentRanges.Range;
import io.skep.domain.view.Entity;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Field;
import io.skep.domain.view.field.FieldType;
import io.skep.domain.view.field.Operator;
import io.skep.port.out.history.Cancellation;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Searches the rows of an earlier release. SQLite applies the parts of the condition that compare
/// stored columns, and sorts if it can. The rest is tested as for any other item.
record RowScan(RowTables rows, Entity entity, Condition condition, Cancellation cancellation) {

  void run(ItemMatcher matcher, ItemContext context, ItemSink sink) {
    for (Views.Source source : Views.sources(entity)) {
      Table table = Table.of(source.stored());
      if (rows.columns(table).isEmpty() || sink.ignores(null)) continue;
      boolean isOwn = source.stored() == entity;
      var parts = new ArrayList<Condition>();
      boolean isWhole =
          addPlain(source.stored(), isOwn ? condition : source.filter(), parts) && isOwn;
      SearchSql matches =
          SearchSql.of(SqliteDialect.PLAIN, source.stored(), new Condition.All(parts));
      if (isWhole && isCounted(matches, sink)) continue;
      ItemSink.Preference order = isOwn ? sortable(sink.preference()) : null;
      rows.scan(
          table,
          matches.where(),
          order == null ? "" : " ORDER BY " + valueOf(order) + (order.isRising() ? "" : " DESC"),
          stored -> {
            List<Item> found = matcher.matches(stored, context);
            if (!found.isEmpty()) sink.take(found, context);
            return !sink.ignores(order == null ? null : after(stored.getLast(), order, context));
          });
    }
  }

  private boolean isCounted(SearchSql matches, ItemSink sink) {
    Connection connection = rows.unmasked();
    try {
      return connection != null
          && sink.countBy(
              new ResultReader(connection, SqliteDialect.PLAIN, cancellation),
              matches,
              field -> isPlain(entity, field) && !RowSchema.isShared(entity, field));
    } catch (SQLException e) {
      throw new UncheckedSqlException(e);
    }
  }

  /// Collects the parts that SQLite can test, and returns whether those are all.
  private boolean addPlain(Entity stored, Condition part, List<Condition> parts) {
    if (!(part instanceof Condition.All(var all))) return isPlain(stored, part) && parts.add(part);
    boolean areAll = true;
    for (Condition each : all) areAll &= addPlain(stored, each, parts);
    return areAll;
  }

  private boolean isPlain(Entity stored, Condition part) {
    return switch (part) {
      case Condition.All(var all) -> all.stream().allMatch(each -> isPlain(stored, each));
      case Condition.Any(var any) -> any.stream().allMatch(each -> isPlain(stored, each));
      case Condition.Compare(Field field, Operator operator, List<Object> values) -> {
        // The connection to a segment lacks the functions for patterns and case.
        if (!isPlain(stored, field) || operator == Operator.LIKE || operator.ignoresCase())
          yield false;
        yield !RowSchema.isShared(stored, field)
            || ((operator == Operator.EQUAL || operator == Operator.IN)
                && values.stream()
                    .allMatch(text -> ((String) text).length() < LongText.LEAST_CHARS));
      }
      case Condition.Member _, Condition.Related _, Condition.Unrelated _ -> false;
    };
  }

  private boolean isPlain(Entity stored, Field field) {
    return ItemField.of(field).isPlain()
        && (FieldSource.isRowNumber(stored, field)
            || FieldSource.placeColumn(stored, field) != null
            || rows.columns(Table.of(stored)).contains(field.name()));
  }

  private ItemSink.@Nullable Preference sortable(ItemSink.@Nullable Preference preference) {
    Field field = preference == null ? null : preference.field();
    if (field == null) return preference;
    boolean isNumber =
        field.type() == FieldType.KEY
            || field.type() == FieldType.DATE
            || field.type() == FieldType.INTEGER;
    return isNumber && isPlain(entity, field) ? preference : null;
  }

  private String valueOf(ItemSink.Preference order) {
    return order.field() == null
        ? "id"
        : FieldSource.expression(entity, order.field(), SearchSql.ROW);
  }

  /// The values of the rows that follow one. A missing value is the lowest.
  private static Range after(Item last, ItemSink.Preference order, ItemContext context) {
    Object value = order.field() == null ? (Object) last.id() : context.value(order.field(), last);
    if (value instanceof Long number)
      return order.isRising()
          ? new Range(number, Long.MAX_VALUE, false, 0)
          : new Range(Long.MIN_VALUE, number, true, 0);
    return order.isRising()
        ? new Range(Long.MIN_VALUE, Long.MAX_VALUE, true, 0)
        : new Range(Long.MAX_VALUE, Long.MIN_VALUE, true, 0);
  }
}
