package io.skep.domain.view.field;

import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// One item in the result of a search.
///
/// @param id stable, and unique within its entity across all partitions: the item's own numeric
///   key, or else a number with the partition in its upper 13 bits
/// @param values in the order of [Entity#fields], with the types of [FieldType], `null` where
///   absent. The list must allow `null`, and must not be changed afterward
public record Hit(long id, List<@Nullable Object> values) {

  /// The value of a field, `null` if there is none.
  public @Nullable Object value(Field field) {
    return values.get(field.index());
  }

  @Override
  public List<@Nullable Object> values() {
    return Collections.unmodifiableList(values);
  }
}
