package io.skep.adapter.history.store.segment;

import io.skep.adapter.history.store.Table;
import io.skep.domain.search.ConditionCheck;
import io.skep.domain.view.Entity;
import io.skep.domain.view.ProcessInstanceFields;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Field;
import io.skep.domain.view.field.FieldType;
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

  /// The stored ranges of a packed segment, which has a summary for everything else.
  static String ofEnds(long firstMs, long lastMs) {
    return key(Entity.PROCESS_INSTANCE, ProcessInstanceFields.END_DATE.name())
        + " "
        + firstMs
        + " "
        + lastMs
        + " false 0\n";
  }

  private static List<?> choices(Field field) {
    if (field.type() == FieldType.BOOLEAN) return List.of(false, true);
    return field.type() == FieldType.CHOICE ? field.choices() : List.of();
  }

  private static String key(Entity entity, String field) {
    return Table.of(entity).name() + '.' + field;
  }

  /// Reads the stored form, which has one range per line.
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
      case NOT_EQUAL, NOT_IN, LIKE, CONTAINS_IGNORING_CASE, CONTAINS_WORDS, IN_IGNORING_CASE ->
          true;
    };
  }
}
