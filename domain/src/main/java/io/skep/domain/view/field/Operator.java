package io.skep.domain.view.field;

import io.skep.domain.encoding.Numbered;

/// How a field is compared.
public enum Operator implements Numbered {
  EQUAL(1),
  /// The opposite of [#EQUAL]: also holds if there is no value.
  NOT_EQUAL(2),
  /// With `true`: there is a value; with `false`: there is none. An empty list is none.
  EXISTS(3),
  GREATER(4),
  GREATER_OR_EQUAL(5),
  LESS(6),
  LESS_OR_EQUAL(7),
  /// One of any number of values. Never holds for none.
  IN(8),
  /// The opposite of [#IN]: also holds if there is no value.
  NOT_IN(9),
  /// The whole text fits a pattern, see [Wildcards]. Upper and lower case differ.
  LIKE(10),
  /// The text contains another one, see [io.skep.domain.search.CaseFolding]. There are no
  /// wildcards.
  CONTAINS_IGNORING_CASE(11),
  /// Like [#IN] for texts, see [io.skep.domain.search.CaseFolding]. No index helps.
  IN_IGNORING_CASE(12),
  /// The text contains each word of another one, see [io.skep.domain.search.Words].
  CONTAINS_WORDS(13);

  private final int number;

  Operator(int number) {
    this.number = number;
  }

  /// Whether it asks which of two values is greater.
  public boolean isOfOrder() {
    return this == GREATER || this == GREATER_OR_EQUAL || this == LESS || this == LESS_OR_EQUAL;
  }

  /// Whether upper and lower case are the same to it.
  public boolean ignoresCase() {
    return this == CONTAINS_IGNORING_CASE || this == IN_IGNORING_CASE || this == CONTAINS_WORDS;
  }

  @Override
  public int number() {
    return number;
  }
}
