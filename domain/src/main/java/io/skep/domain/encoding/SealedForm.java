package io.skep.domain.encoding;

import java.util.LinkedHashMap;
import java.util.Map;

/// The binary encoding of the records of a sealed interface: the record's name, then its
/// [RecordForm].
///
/// @param <T> the sealed interface
public final class SealedForm<T> {
  private static final ClassValue<SealedForm<?>> FORMS =
      new ClassValue<>() {
        @Override
        protected SealedForm<?> computeValue(Class<?> type) {
          return new SealedForm<>(type);
        }
      };

  private final Class<T> type;
  private final String noun;

  /// All readable layouts by simple name: the records and their [Reshaped.Shape]s.
  private final Map<String, Class<?>> layouts = new LinkedHashMap<>();

  /// The records by simple name.
  private final Map<String, Class<? extends T>> records = new LinkedHashMap<>();

  private SealedForm(Class<T> type) {
    this(type, type.getSimpleName());
  }

  /// Creates the form of a sealed interface.
  ///
  /// @param noun the word for one of the records in error messages
  /// @throws IllegalStateException if two records have the same name
  public SealedForm(Class<T> type, String noun) {
    this.type = type;
    this.noun = noun;
    collect(type);
  }

  /// Returns the cached form of a sealed interface.
  @SuppressWarnings("unchecked")
  public static <T> SealedForm<T> of(Class<T> type) {
    return (SealedForm<T>) FORMS.get(type);
  }

  private void collect(Class<? extends T> of) {
    if (of.isRecord()) {
      records.put(of.getSimpleName(), of);
      addLayout(of);
      if (Reshaped.class.isAssignableFrom(of))
        for (Class<?> shape : of.getDeclaredClasses()) addLayout(shape);
      return;
    }
    for (Class<?> each : of.getPermittedSubclasses()) collect(each.asSubclass(type));
  }

  /// Registers a layout. All are registered up front, so that a duplicate name fails immediately.
  private void addLayout(Class<?> record) {
    Class<?> other = layouts.put(record.getSimpleName(), record);
    if (other == null) return;
    throw new IllegalStateException(
        "Expected records of different names, but there are %s and %s"
            .formatted(other.getName(), record.getName()));
  }

  /// All records of the interface, by their names.
  public Map<String, Class<? extends T>> records() {
    return records;
  }

  /// The records and their [Reshaped.Shape]s, by their names.
  public Map<String, Class<?>> layouts() {
    return layouts;
  }

  /// The name under which a record is written.
  public static String nameOf(Object value) {
    return storedShapeOf(value).getClass().getSimpleName();
  }

  private static Object storedShapeOf(Object value) {
    return value instanceof Reshaped reshaped ? reshaped.storedShape() : value;
  }

  public void write(T value, StateWriter out) {
    Object stored = storedShapeOf(value);
    out.writeText(stored.getClass().getSimpleName());
    formOf(stored.getClass()).write(stored, out);
  }

  /// Reads what [#write] has written.
  ///
  /// @throws CorruptStateException if this version does not know the record, or a part of it
  public T read(StateReader in) {
    String name = in.readText();
    Class<?> record = layouts.get(name);
    if (record == null) {
      throw new CorruptStateException(
          "Expected a %s that this version knows, but it is '%s'".formatted(noun, name));
    }
    Object value = formOf(record).read(in);
    if (value instanceof Reshaped.Shape shape) value = shape.current();
    if (value == null)
      throw new CorruptStateException("Expected a %s, but there is none".formatted(name));
    return type.cast(value);
  }

  @SuppressWarnings("unchecked")
  private static RecordForm<Object> formOf(Class<?> record) {
    return (RecordForm<Object>) RecordForm.of(record);
  }
}
