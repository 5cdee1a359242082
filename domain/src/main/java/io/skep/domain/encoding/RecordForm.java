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
/// records, and lists of these. Records and enums may be `null`, nothing else.
///
/// A byte tells how many components there are, then come their values in order. A component that
/// was added at the end since then reads as 0, `false`, empty or `null`: so new ones go to the end,
/// and nothing else may change about a record that is out there. Such values at the end are not
/// written, so that older members can read what makes no use of new components.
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

  /// Stands for `null`; any other first byte is the number of components and one more.
  private static final int NULL = 0;

  private static final int MAX_COMPONENTS = 254;

  private final Class<T> type;
  private final Component[] components;

  /// Takes an `Object[]`, gives an `Object`.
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

  /// The form of a class, the same each time.
  ///
  /// @throws IllegalArgumentException if it is no record, or has a component that cannot be stored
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

  /// The bytes that [#read] takes.
  public byte[] toBytes(T value) {
    var out = new StateWriter();
    write(value, out);
    return out.toBytes();
  }

  /// Reads what [#write] wrote.
  ///
  /// @return `null` if that was written
  /// @throws CorruptStateException if a newer version wrote it, or it is something else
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

  /// The components' types and names in order: what must not change but at its end.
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
      // A field is read without a call, a number without an object for it.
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

    /// Whether it has the value that it gets when it is not written.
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
