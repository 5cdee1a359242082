package io.skep.domain.search;

import java.util.List;
import java.util.Set;

/// One field of an [Entity], as the REST API names it.
///
/// @param name in an item
/// @param askedAs the name in filters and sorting, the same but for a few
/// @param index its place among [Entity#fields], from 0
/// @param choices the values that a [FieldType#CHOICE] may have, else empty
public record Field(
    String name, String askedAs, int index, FieldType type, List<String> choices, Set<Use> uses) {

  /// How much of a long text a search gives if it does not ask for all, in code points.
  public static final int CUT_CHARS = 8_192;

  /// The beginning of a text, as searches give it, see [Use#CUT].
  public static String cut(String text) {
    if (text.length() <= CUT_CHARS || text.codePointCount(0, text.length()) <= CUT_CHARS)
      return text;
    return text.substring(0, text.offsetByCodePoints(0, CUT_CHARS));
  }

  public boolean is(Use use) {
    return uses.contains(use);
  }

  @Override
  public String toString() {
    return name;
  }
}
