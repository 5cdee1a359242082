package io.skep.adapter.history.index;

import io.skep.domain.search.Entity;
import io.skep.domain.search.Field;
import java.util.EnumMap;
import java.util.Map;
import java.util.function.Function;

/// Enumerations are written as the places of their values in [Field#choices].
final class Choice {
  private Choice() {}

  /// The number of a value.
  ///
  /// @throws IllegalArgumentException if the field cannot have it
  static int of(Entity entity, String field, String value) {
    int number = entity.field(field).choices().indexOf(value);
    if (number >= 0) return number;
    throw new IllegalArgumentException(
        "Expected a value of %s.%s, but it is '%s'".formatted(entity, field, value));
  }

  /// The numbers of all constants of an enumeration of the engine.
  static <E extends Enum<E>> Map<E, Integer> ofAll(
      Entity entity, String field, Class<E> constants, Function<E, String> name) {
    var numbers = new EnumMap<E, Integer>(constants);
    for (E constant : constants.getEnumConstants())
      numbers.put(constant, of(entity, field, name.apply(constant)));
    return numbers;
  }
}
