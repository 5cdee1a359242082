package io.skep.domain.search;

import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/// A field as [Entity] declares it, before it has its place.
record FieldDeclaration(
    String name, String askedAs, FieldType type, List<String> choices, Set<Use> uses) {

  static FieldDeclaration declare(String name, FieldType type, Use... uses) {
    var set = EnumSet.noneOf(Use.class);
    Collections.addAll(set, uses);
    return new FieldDeclaration(name, name, type, List.of(), Collections.unmodifiableSet(set));
  }

  static FieldDeclaration choice(String name, List<String> choices, Use... uses) {
    var field = declare(name, FieldType.CHOICE, uses);
    return new FieldDeclaration(name, name, field.type, choices, field.uses);
  }

  /// Filters and sorting have another name for it.
  FieldDeclaration askedAs(String other) {
    return new FieldDeclaration(name, other, type, choices, uses);
  }

  Field at(int index) {
    return new Field(name, askedAs, index, type, choices, uses);
  }
}
