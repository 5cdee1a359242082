package io.skep.adapter.history.search;

import static java.util.Objects.requireNonNull;

import io.skep.adapter.history.store.Item;
import io.skep.adapter.history.store.Table;
import io.skep.adapter.history.store.pack.Group;
import io.skep.domain.view.Entity;
import io.skep.domain.view.JobFields;
import io.skep.domain.view.field.Field;
import io.skep.domain.view.field.FieldType;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Defines the value of a field for the items of runs, blocks and rows alike. [FieldSource] says
/// which fields have a column.
///
/// @param inGroup what a group of a summary shows of the values
/// @param isPlain whether the value is exactly a column of the item or of its place
/// @param ofOwner a field in which the item's process instance has the same value, if the item has
///   one
record ItemField(
    Values values, InGroup inGroup, Filter filter, boolean isPlain, @Nullable Field ofOwner) {
  static final InGroup UNKNOWN = (_, _) -> Known.ANY;

  /// Gives the value of an item.
  @FunctionalInterface
  interface Values {
    @Nullable Object of(Item item, ItemContext context);
  }

  @FunctionalInterface
  interface InGroup {
    Known of(Group group, Outline outline);
  }

  /// Which filters of keys and texts have every value.
  enum Filter {
    NONE,
    /// Those of blocks and slices, because it is in the item's own row.
    ITEM,
    /// Those of blocks, because it is in another item of the family.
    FAMILY
  }

  /// @param field of an entity that is not [Entity#isEverywhere]
  static ItemField of(Field field) {
    return requireNonNull(ItemFields.ALL.get(field));
  }

  /// A field of which nothing is known without the item.
  static ItemField computed(Values values) {
    return computed(values, UNKNOWN, Filter.NONE);
  }

  static ItemField computed(Values values, InGroup inGroup, Filter filter) {
    return new ItemField(values, inGroup, filter, false, null);
  }

  static ItemField rowId() {
    return new ItemField(
        (item, _) -> item.id(), (group, _) -> range(group, Group.ID), Filter.ITEM, true, null);
  }

  static Known range(Group group, int slot) {
    return Known.between(group.lowest(slot), group.highest(slot));
  }

  /// A field that follows from the item's place.
  ///
  /// @param isPlain whether it is a column of the place
  static ItemField ofPlace(Entity entity, Field field, boolean isPlain) {
    int place = Table.of(entity).placeColumn();
    return new ItemField(
        (item, context) ->
            context
                .live()
                .ofPlace(entity, field, item.has(place) ? item.number(place) : -1)
                .value(),
        // The groups of flows are those of their instances.
        entity == Entity.SEQUENCE_FLOW
            ? UNKNOWN
            : (group, outline) ->
                outline
                    .context()
                    .live()
                    .ofPlace(entity, field, group.has(place) ? group.lowest(place) : -1),
        Filter.NONE,
        isPlain,
        null);
  }

  /// A field with a column.
  ///
  /// @param ifEmpty the value of an item whose cell is empty
  static ItemField column(Entity entity, Field field, @Nullable Object ifEmpty) {
    int column = Table.of(entity).column(field);
    Object empty = field.type() == FieldType.TEXTS ? List.of() : ifEmpty;
    Values values;
    if (field.type() == FieldType.TEXTS)
      values =
          (item, context) ->
              item.has(column) ? context.list(requireNonNull(item.text(column))) : empty;
    else if (Table.of(entity).columns().get(column).isText())
      values = (item, _) -> item.has(column) ? item.text(column) : empty;
    else values = (item, _) -> item.has(column) ? ofNumber(field, item.number(column)) : empty;
    boolean isFiltered =
        empty == null && (field.type() == FieldType.KEY || field.type() == FieldType.TEXT);
    if (!Table.of(entity).isView())
      return new ItemField(
          values,
          (group, _) -> known(group, column, field, empty),
          isFiltered ? Filter.ITEM : Filter.NONE,
          ifEmpty == null,
          null);
    return computed(
        values,
        (group, _) ->
            Views.known(
                entity,
                column,
                group,
                stored -> known(group, stored, field, empty),
                number -> ofNumber(field, number)),
        field.equals(entity.processInstanceField())
                || field.name().equals(JobFields.ELEMENT_INSTANCE_KEY.name())
            ? Filter.ITEM
            : Filter.NONE);
  }

  private static Known known(Group group, int column, Field field, @Nullable Object ifEmpty) {
    if (!group.has(column)) return new Known.Exactly(ifEmpty);
    if (field.type() == FieldType.TEXTS) return Known.ANY;
    if (column >= 0 && group.table().columns().get(column).isText())
      return group.text(column) == null ? Known.SOME : new Known.Exactly(group.text(column));
    if (group.lowest(column) == group.highest(column))
      return new Known.Exactly(ofNumber(field, group.lowest(column)));
    return field.type() == FieldType.CHOICE || field.type() == FieldType.BOOLEAN
        ? Known.SOME
        : range(group, column);
  }

  private static Object ofNumber(Field field, long number) {
    if (field.type() == FieldType.CHOICE) return field.choices().get((int) number);
    return field.type() == FieldType.BOOLEAN ? (Object) (number != 0) : (Object) number;
  }

  /// This field, or another where this one has no value.
  ItemField orElse(Values other, InGroup otherInGroup, Filter both) {
    return computed(
        (item, context) -> {
          Object own = values.of(item, context);
          return own != null ? own : other.of(item, context);
        },
        (group, outline) -> {
          Known own = inGroup.of(group, outline);
          return own.equals(new Known.Exactly(null)) ? otherInGroup.of(group, outline) : own;
        },
        both);
  }
}
