package io.skep.adapter.history.store;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import io.skep.domain.json.JsonArray;
import io.skep.domain.view.field.Choice;
import io.skep.domain.view.field.ChoiceField;
import io.skep.domain.view.field.TypedField;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The pending write of one item: all fields of a new item, or the changed fields of a stored one.
public final class Row implements Item {
  /// Marks a time that is not known.
  public static final long UNKNOWN_TIME = 0;

  private final Table table;
  private final long id;
  private final long[] numbers;

  /// See [Item#cell]. `null` until a text is set.
  private Object @Nullable [] texts;

  /// A bit mask of the columns that are set.
  private long set;

  /// A bit mask of the columns that are set to `NULL`.
  private long empty;

  private boolean isNew;
  private boolean isRemoved;
  private boolean isDiscarded;
  private boolean isAdopted;

  Row(Table table, long id, boolean isNew) {
    this.table = table;
    this.id = id;
    this.isNew = isNew;
    this.numbers = new long[table.columns().size()];
  }

  /// Creates a row without values that is not part of a batch.
  public static Row of(Table table, long id) {
    return new Row(table, id, true);
  }

  /// Creates a row with the values of an item, which is not part of a batch.
  public static Row copyOf(Item item) {
    return of(item.table(), item.id()).take(item, item.present());
  }

  @Override
  public Table table() {
    return table;
  }

  @Override
  public long present() {
    return set & ~empty;
  }

  /// Takes over the columns that another row of the same table sets.
  public Row apply(Row change) {
    return take(change, change.set);
  }

  private Row take(Item from, long columns) {
    for (long left = columns; left != 0; left &= left - 1) {
      int column = Long.numberOfTrailingZeros(left);
      if (!from.has(column)) clear(column);
      else if (table.columns().get(column).isText())
        setCell(column, requireNonNull(from.cell(column)));
      else set(column, from.number(column));
    }
    return this;
  }

  /// Marks the row as taken out of its batch.
  void discard() {
    isDiscarded = true;
  }

  boolean isDiscarded() {
    return isDiscarded;
  }

  @Override
  public long id() {
    return id;
  }

  /// Whether the item was created in this batch.
  public boolean isNew() {
    return isNew;
  }

  /// Marks an already buffered row as new.
  void begin() {
    isNew = true;
    isRemoved = false;
  }

  public boolean isRemoved() {
    return isRemoved;
  }

  void remove() {
    isRemoved = true;
  }

  public boolean isEmpty(int column) {
    return (empty & 1L << column) != 0;
  }

  /// A bit mask of the columns to write.
  long set() {
    return set;
  }

  public boolean isSet(int column) {
    return (set & 1L << column) != 0;
  }

  @Override
  public long number(int column) {
    return numbers[column];
  }

  @Override
  public @Nullable Object cell(int column) {
    return texts == null || !has(column) ? null : texts[column];
  }

  @Override
  public @Nullable String text(int column) {
    if (texts == null || !has(column)) return null;
    if (texts[column] instanceof Supplier<?> later) texts[column] = later.get();
    return (String) texts[column];
  }

  /// Whether the item comes from a removed partition.
  public boolean isAdopted() {
    return isAdopted;
  }

  public void markAdopted() {
    isAdopted = true;
  }

  /// Sets the process element that the item belongs to.
  ///
  /// @param place a number from [ElementDictionary]
  public Row setPlace(long place) {
    return set(table.placeColumn(), place);
  }

  public Row set(TypedField<Long> field, long number) {
    return set(table.column(field), number);
  }

  /// Sets a time in epoch milliseconds, or clears it if it is [#UNKNOWN_TIME].
  public Row setTime(TypedField<Long> field, long timeMs) {
    return timeMs == UNKNOWN_TIME ? clear(field) : set(field, timeMs);
  }

  public Row set(TypedField<Boolean> field, boolean flag) {
    return set(table.column(field), flag);
  }

  /// Sets a text, or clears it if it is `null`.
  public Row set(TypedField<String> field, @Nullable String text) {
    return set(table.column(field), text);
  }

  /// Sets texts; an empty list is stored as no value.
  public Row set(TypedField<List<String>> field, List<String> texts) {
    return set(
        table.column(field), texts.isEmpty() ? null : new String(JsonArray.ofTexts(texts), UTF_8));
  }

  public <E extends Enum<E> & Choice> Row set(ChoiceField<E> field, E choice) {
    return set(table.column(field), choice.number());
  }

  /// Sets a field to `NULL`.
  public Row clear(TypedField<?> field) {
    return clear(table.column(field));
  }

  public Row set(int column, long number) {
    numbers[column] = number;
    set |= 1L << column;
    empty &= ~(1L << column);
    return this;
  }

  public Row set(int column, boolean flag) {
    return set(column, flag ? 1 : 0);
  }

  /// Sets a text, or clears it if it is `null`.
  public Row set(int column, @Nullable String text) {
    return text == null ? clear(column) : setCell(column, text);
  }

  /// Sets a text that is computed lazily, and not at all if it is replaced before it is read.
  public Row setLater(TypedField<String> field, Supplier<String> text) {
    return setCell(table.column(field), text);
  }

  /// Sets a text in one of the forms of [Item#cell].
  public Row setCell(int column, Object text) {
    if (texts == null) texts = new Object[numbers.length];
    texts[column] = text;
    set |= 1L << column;
    empty &= ~(1L << column);
    return this;
  }

  /// Sets a column to `NULL`.
  public Row clear(int column) {
    numbers[column] = 0;
    set |= 1L << column;
    empty |= 1L << column;
    return this;
  }
}
