package io.skep.adapter.history.store.segment;

import io.skep.adapter.history.sql.Statements;
import io.skep.adapter.history.store.FieldSource;
import io.skep.adapter.history.store.Table;
import io.skep.domain.search.ConditionCheck;
import io.skep.domain.view.Entity;
import io.skep.domain.view.ProcessInstanceFields;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Field;
import io.skep.domain.view.field.FieldType;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// The ranges of the keys, times and states in a segment's file, by which a search skips the file.
public final class SegmentRanges {
  /// Used as the field name for an entity's row IDs.
  private static final String ID = "id";

  /// The ranges by table and field. An empty table has none.
  private final Map<String, Range> ranges;

  /// The values of one field.
  ///
  /// @param lowest above `highest` if no item has a value
  /// @param hasEmpty whether an item has no value
  /// @param choices for a choice or a flag, a bit for the number of each value that occurs
  public record Range(long lowest, long highest, boolean hasEmpty, long choices) {
    static final Range NONE = new Range(Long.MAX_VALUE, Long.MIN_VALUE, false, 0);

    public boolean hasValues() {
      return lowest <= highest;
    }

    boolean contains(long value) {
      return lowest <= value && value <= highest;
    }
  }

  private SegmentRanges(Map<String, Range> ranges) {
    this.ranges = ranges;
  }

  /// The ranges of a packed segment, which has a summary for everything else.
  static SegmentRanges ofEnds(long firstMs, long lastMs) {
    return new SegmentRanges(
        Map.of(
            key(Entity.PROCESS_INSTANCE, ProcessInstanceFields.END_DATE.name()),
            new Range(firstMs, lastMs, false, 0)));
  }

  /// Reads all rows of a segment's file.
  static SegmentRanges measure(Connection connection) throws SQLException {
    var ranges = new TreeMap<String, Range>();
    for (Entity entity : Segment.ENTITIES) {
      var names = new ArrayList<>(List.of(ID));
      var sql = new StringBuilder("SELECT count(*)").append(aggregates("t.id", false));
      for (Field field : entity.fields()) {
        String value = FieldSource.expression(entity, field, "t");
        // A value from another table would take a lookup for each row.
        if (!isRanged(field) || value.contains("SELECT")) continue;
        names.add(field.name());
        sql.append(aggregates(value, !choices(field).isEmpty()));
      }
      Statements.query(
          connection,
          sql + " FROM " + Table.of(entity).name() + " t",
          row -> {
            for (int i = 0; i < names.size() && row.getLong(1) > 0; i++)
              ranges.put(key(entity, names.get(i)), range(row, 2 + 4 * i));
          });
    }
    return new SegmentRanges(ranges);
  }

  private static boolean isRanged(Field field) {
    return switch (field.type()) {
      case KEY, DATE, BOOLEAN -> true;
      case CHOICE -> field.choices().size() < Long.SIZE;
      case TEXT, TEXTS, JSON, INTEGER -> false;
    };
  }

  private static List<?> choices(Field field) {
    if (field.type() == FieldType.BOOLEAN) return List.of(false, true);
    return field.type() == FieldType.CHOICE ? field.choices() : List.of();
  }

  private static String aggregates(String value, boolean isChoice) {
    String choices = isChoice ? "sum(DISTINCT 1 << " + value + ")" : "0";
    return ", count(%1$s), min(%1$s), max(%1$s), %2$s".formatted(value, choices);
  }

  private static Range range(ResultSet row, int column) throws SQLException {
    long values = row.getLong(column);
    if (values == 0) return new Range(Long.MAX_VALUE, Long.MIN_VALUE, true, 0);
    return new Range(
        row.getLong(column + 1),
        row.getLong(column + 2),
        values < row.getLong(1),
        row.getLong(column + 3));
  }

  private static String key(Entity entity, String field) {
    return Table.of(entity).name() + '.' + field;
  }

  /// Serializes the ranges, one per line.
  String text() {
    var text = new StringBuilder();
    ranges.forEach(
        (key, range) ->
            text.append(
                key
                    + " "
                    + range.lowest
                    + " "
                    + range.highest
                    + " "
                    + range.hasEmpty
                    + " "
                    + range.choices
                    + "\n"));
    return text.toString();
  }

  static SegmentRanges parse(String text) {
    var ranges = new TreeMap<String, Range>();
    for (String line : text.lines().toList()) {
      String[] words = line.split(" ", -1);
      ranges.put(
          words[0],
          new Range(
              Long.parseLong(words[1]),
              Long.parseLong(words[2]),
              Boolean.parseBoolean(words[3]),
              Long.parseLong(words[4])));
    }
    return new SegmentRanges(ranges);
  }

  /// The range of an entity's row IDs.
  public Range ids(Entity entity) {
    return ranges.getOrDefault(key(entity, ID), Range.NONE);
  }

  /// The values of a field, `null` if they are not known.
  public @Nullable Range of(Entity entity, Field field) {
    return ranges.get(key(entity, field.name()));
  }

  /// The times at which the process instances ended.
  public Range ends() {
    return Objects.requireNonNullElse(
        of(Entity.PROCESS_INSTANCE, ProcessInstanceFields.END_DATE), Range.NONE);
  }

  /// Returns those of the given row IDs that the file may contain.
  public List<Long> within(Entity entity, Collection<Long> ids) {
    return ids.stream().filter(ids(entity)::contains).toList();
  }

  /// Returns `false` only if no item in the file fulfils a condition.
  public boolean mayMatch(Entity entity, Condition condition) {
    return ids(entity).hasValues() && mayHold(entity, condition);
  }

  private boolean mayHold(Entity entity, Condition condition) {
    return switch (condition) {
      case Condition.All(var all) -> all.stream().allMatch(each -> mayHold(entity, each));
      case Condition.Any(var any) -> any.stream().anyMatch(each -> mayHold(entity, each));
      case Condition.Compare compare -> mayHold(of(entity, compare.field()), compare);
      case Condition.Related related -> mayMatch(related.entity(), related.condition());
      case Condition.Unrelated _, Condition.Member _ -> true;
    };
  }

  private static boolean mayHold(@Nullable Range range, Condition.Compare compare) {
    if (range == null) return true;
    Predicate<@Nullable Object> holds =
        value -> ConditionCheck.compare(value, compare.operator(), compare.values());
    if (range.hasEmpty && holds.test(null)) return true;
    if (!range.hasValues()) return false;
    List<?> choices = choices(compare.field());
    if (!choices.isEmpty())
      return IntStream.range(0, choices.size())
          .anyMatch(i -> (range.choices & 1L << i) != 0 && holds.test(choices.get(i)));
    return switch (compare.operator()) {
      case EQUAL, IN -> compare.values().stream().anyMatch(value -> range.contains((Long) value));
      case EXISTS, GREATER, GREATER_OR_EQUAL -> holds.test(range.highest);
      case LESS, LESS_OR_EQUAL -> holds.test(range.lowest);
      case NOT_EQUAL, NOT_IN, LIKE, CONTAINS_IGNORING_CASE, IN_IGNORING_CASE -> true;
    };
  }
}
