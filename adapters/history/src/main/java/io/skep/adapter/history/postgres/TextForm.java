package io.skep.adapter.history.postgres;

import org.jspecify.annotations.Nullable;

/// Escapes texts for PostgreSQL, which cannot store the character 0. Character 0 is written as 1 1,
/// and character 1 as 1 2, which is reversible and preserves the sort order.
final class TextForm {
  private TextForm() {}

  static String write(String text) {
    if (text.indexOf(0) < 0 && text.indexOf(1) < 0) return text;
    return text.replace("\1", "\1\2").replace("\0", "\1\1");
  }

  static @Nullable String read(@Nullable String text) {
    if (text == null || text.indexOf(1) < 0) return text;
    return text.replace("\1\1", "\0").replace("\1\2", "\1");
  }
}
