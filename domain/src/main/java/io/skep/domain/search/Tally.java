package io.skep.domain.search;

import io.skep.domain.view.Entity;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Field;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Counts the items that fulfil a condition, in groups of equal values.
///
/// @param by whose values make the groups, one or more; not with [Use#DETAIL]
/// @param distinct counts the different values of this field instead of the items, or `null`
/// @param bins that divide the groups further, or `null`; not with `distinct`
public record Tally(
    Entity entity,
    Condition condition,
    List<Field> by,
    @Nullable Field distinct,
    @Nullable Bins bins)
    implements Query {
  /// One without bins.
  public Tally(Entity entity, Condition condition, List<Field> by, @Nullable Field distinct) {
    this(entity, condition, by, distinct, null);
  }

  /// One with bins, which needs no field to group by.
  public static Tally histogram(Entity entity, Condition condition, List<Field> by, Bins bins) {
    return new Tally(entity, condition, by, null, bins);
  }

  /// The same with another condition.
  public Tally with(Condition condition) {
    return new Tally(entity, condition, by, distinct, bins);
  }

  /// How many there are in one group.
  ///
  /// @param values of the fields in `by`, then the bin if there are bins; `null` where there is
  ///   none
  public record Group(List<@Nullable Object> values, long count) {
    /// The lowest value of this group's bin in milliseconds, for a tally with [Bins].
    public @Nullable Long bin() {
      return (Long) values.getLast();
    }
  }
}
