package io.skep.domain.view.field;

import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/// Collects the fields of one entity while its class declares them, and gives each its index.
public final class FieldList {
  private final List<Field> fields = new ArrayList<>();

  public TypedField<Long> key(String name, Use... uses) {
    return add(name, name, FieldType.KEY, uses);
  }

  public TypedField<Long> integer(String name, Use... uses) {
    return add(name, name, FieldType.INTEGER, uses);
  }

  public TypedField<Long> date(String name, Use... uses) {
    return add(name, name, FieldType.DATE, uses);
  }

  public TypedField<String> text(String name, Use... uses) {
    return add(name, name, FieldType.TEXT, uses);
  }

  public TypedField<String> json(String name, Use... uses) {
    return add(name, name, FieldType.JSON, uses);
  }

  public TypedField<Boolean> flag(String name, Use... uses) {
    return add(name, name, FieldType.BOOLEAN, uses);
  }

  public TypedField<List<String>> texts(String name, Use... uses) {
    return add(name, name, FieldType.TEXTS, uses);
  }

  /// A field with another name in requests.
  ///
  /// @param askedAs the name in filters and sorting
  public TypedField<List<String>> texts(String name, String askedAs, Use... uses) {
    return add(name, askedAs, FieldType.TEXTS, uses);
  }

  public <E extends Enum<E> & Choice> ChoiceField<E> choice(
      String name, Class<E> constants, Use... uses) {
    return choice(name, name, constants, uses);
  }

  /// A field with another name in requests.
  ///
  /// @param askedAs the name in filters and sorting
  public <E extends Enum<E> & Choice> ChoiceField<E> choice(
      String name, String askedAs, Class<E> constants, Use... uses) {
    var field = new ChoiceField<>(name, askedAs, fields.size(), constants, setOf(uses));
    fields.add(field);
    return field;
  }

  /// Returns the fields in the order of their declaration, which is the order of a hit's values.
  public List<Field> toList() {
    return List.copyOf(fields);
  }

  private <T> TypedField<T> add(String name, String askedAs, FieldType type, Use... uses) {
    var field = new TypedField<T>(name, askedAs, fields.size(), type, List.of(), setOf(uses));
    fields.add(field);
    return field;
  }

  private static Set<Use> setOf(Use... uses) {
    var set = EnumSet.noneOf(Use.class);
    Collections.addAll(set, uses);
    return Collections.unmodifiableSet(set);
  }
}
