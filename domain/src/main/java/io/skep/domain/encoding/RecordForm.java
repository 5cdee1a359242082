package io.skep.domain.encoding;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The binary encoding of a record, derived from its components.
///
/// Components may be `long`, `int`, `boolean`, [String], `byte[]`,
/// [io.skep.domain.json.JsonObject], enums that are [Numbered], other records, sealed interfaces of
/// records, and lists of these. Only records and enums may be `null`.
///
/// The first byte encodes the number of components, and their values follow in order. A component
/// that is missing at the end reads as 0, `false`, empty or `null`. New components must therefore
/// be appended, and nothing else about a released record may change. Trailing default values are
/// not written, so that older members can read a record that does not use the new components.
///
/// @param <T> the record's class
public final class RecordForm<T> {
  private static final ClassValue<RecordForm<?>> FORMS =
      new ClassValue<>() {
        @Override
        protected RecordForm<?> computeValue(Class<?> type) {
          return new RecordForm<>(type);
        }
      };

  /// The first byte of `null`. Any other first byte is the number of components plus one.
  private static final int NULL = 0;

  private static final int MAX_COMPONENTS = 254;

  private final Class<T> type;
  private final Component[] components;

  /// Takes an `Object[]`, and returns an `Object`.
  private final MethodHandle constructor;

  private RecordForm(Class<T> type) {
    this.type = type;
    if (!type.isRecord())
      throw new IllegalArgumentException("Expected a record, but it is %s".formatted(type));
    RecordComponent[] parts =
        Stream.of(type.getRecordComponents())
            .filter(part -> !part.isAnnotationPresent(NotStored.class))
            .toArray(RecordComponent[]::new);
    if (parts.length > MAX_COMPONENTS) {
      throw new IllegalArgumentException(
          "Expected at most %d components, but %s has %d"
              .formatted(MAX_COMPONENTS, type.getName(), parts.length));
    }
    try {
      var lookup = MethodHandles.privateLookupIn(type, MethodHandles.lookup());
      components = new Component[parts.length];
      for (int i = 0; i < parts.length; i++) components[i] = Component.of(parts[i], lookup);
      Class<?>[] types = Stream.of(parts).map(RecordComponent::getType).toArray(Class<?>[]::new);
      constructor =
          lookup
              .findConstructor(type, MethodType.methodType(void.class, types))
              .asSpreader(Object[].class, types.length)
              .asType(MethodType.methodType(Object.class, Object[].class));
    } catch (ReflectiveOperationException e) {
      throw new IllegalArgumentException("Expected access to %s".formatted(type), e);
    }
  }

  /// Returns the cached form of a record class.
  ///
  /// @throws IllegalArgumentException if it is not a record, or a component cannot be stored
  @SuppressWarnings("unchecked")
  public static <T> RecordForm<T> of(Class<T> type) {
    return (RecordForm<T>) FORMS.get(type);
  }

  /// Writes a record with all its components.
  ///
  /// @param value may be `null`
  public void write(T value, StateWriter out) {
    if (value == null) {
      out.writeByte(NULL);
      return;
    }
    int count = components.length;
    while (count > 0 && components[count - 1].isAbsent(value)) count--;
    out.writeByte(count + 1);
    for (int i = 0; i < count; i++) components[i].write(value, out);
  }

  /// Encodes a record as the bytes that [#read] reads.
  public byte[] toBytes(T value) {
    var out = new StateWriter();
    write(value, out);
    return out.toBytes();
  }

  /// Reads what [#write] wrote.
  ///
  /// @return `null` if `null` was written
  /// @throws CorruptStateException if a newer version wrote the data, or it is not such a record
  public T read(StateReader in) {
    int first = in.readByte();
    if (first == NULL) return null;
    int count = first - 1;
    if (count > components.length) {
      throw new CorruptStateException(
          "Expected a %s of at most %d fields, but it has %d: it was written by a newer version"
              .formatted(name(), components.length, count));
    }
    var values = new Object[components.length];
    for (int i = 0; i < count; i++) values[i] = components[i].form().read(in);
    for (int i = count; i < values.length; i++) values[i] = components[i].form().absent();
    try {
      return type.cast((Object) constructor.invokeExact(values));
    } catch (RuntimeException | Error e) {
      throw e;
    } catch (Throwable e) {
      throw new IllegalStateException(e);
    }
  }

  private String name() {
    return type.getSimpleName();
  }

  /// Lists the components' types and names in order. This list may only grow at its end.
  @Override
  public String toString() {
    return Arrays.stream(components)
        .map(Component::toString)
        .collect(Collectors.joining(", ", "(", ")"));
  }

  /// One component of a record.
  private record Component(String name, ValueForm form, MethodHandle getter) {

    static Component of(RecordComponent component, MethodHandles.Lookup lookup)
        throws ReflectiveOperationException {
      ValueForm form;
      try {
        form = ValueForm.of(component.getGenericType());
      } catch (IllegalArgumentException e) {
        throw new IllegalArgumentException(
            "%s.%s: %s"
                .formatted(
                    component.getDeclaringRecord().getName(), component.getName(), e.getMessage()),
            e);
      }
      Class<?> type = component.getType();
      // Reads the field directly instead of calling the accessor, and does not box numbers.
      MethodHandle getter =
          lookup
              .findGetter(component.getDeclaringRecord(), component.getName(), type)
              .asType(MethodType.methodType(form.carrier(), Object.class));
      return new Component(component.getName(), form, getter);
    }

    void write(Object record, StateWriter out) {
      try {
        if (form.carrier() == long.class) out.writeLong((long) getter.invokeExact(record));
        else if (form.carrier() == boolean.class)
          out.writeBoolean((boolean) getter.invokeExact(record));
        else writeObject(record, (Object) getter.invokeExact(record), out);
      } catch (RuntimeException | Error e) {
        throw e;
      } catch (Throwable e) {
        throw new IllegalStateException(e);
      }
    }

    /// Whether the component has the default value, which it gets when it is not written.
    boolean isAbsent(Object record) {
      try {
        if (form.carrier() == long.class) return (long) getter.invokeExact(record) == 0;
        if (form.carrier() == boolean.class) return !(boolean) getter.invokeExact(record);
        Object value = (Object) getter.invokeExact(record);
        return value == null ? form.isNullable() : value.equals(form.absent());
      } catch (RuntimeException | Error e) {
        throw e;
      } catch (Throwable e) {
        throw new IllegalStateException(e);
      }
    }

    private void writeObject(Object record, Object value, StateWriter out) {
      if (value == null && !form.isNullable()) {
        throw new IllegalArgumentException(
            "Expected a value of %s.%s, but it is null"
                .formatted(record.getClass().getSimpleName(), name));
      }
      form.write(value, out);
    }

    @Override
    public String toString() {
      return "%s %s".formatted(form, name);
    }
  }
}
