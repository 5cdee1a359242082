package io.skep.adapter.history.search;

import org.jspecify.annotations.Nullable;

/// What a [Group] shows about the values that its items have in one field.
sealed interface Known {
  /// Nothing.
  Known ANY = new Any();

  /// All items have a value.
  Known SOME = new Some();

  record Any() implements Known {}

  record Some() implements Known {}

  /// All items have this value, as hits have it.
  record Exactly(@Nullable Object value) implements Known {}

  /// All items have a number within these inclusive bounds.
  record Between(long lowest, long highest) implements Known {}

  static Known between(long lowest, long highest) {
    return lowest == highest ? new Exactly(lowest) : new Between(lowest, highest);
  }
}
