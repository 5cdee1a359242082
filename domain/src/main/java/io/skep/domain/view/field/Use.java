package io.skep.domain.view.field;

/// The uses that a field supports in searches.
public enum Use {
  /// Searches may filter by the field.
  FILTER,
  /// Searches may sort by the field.
  SORT,
  /// Search results include the field.
  SHOW,
  /// The field is large, so it is `null` unless the search sets [Search#whole]. It cannot be
  /// filtered or sorted by.
  DETAIL,
  /// The text is truncated to [Field#CUT_CHARS] unless the search sets [Search#whole]. Filters use
  /// the full text, and sorting uses the truncated text.
  CUT
}
