package io.skep.domain.encoding;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Finds a `null` that a [RecordForm] would refuse, without encoding anything. A record of a class
/// that no form can write, such as one that refers to a process model, is not inspected.
@NullMarked
public final class NullCheck {
  private static final Part[] NONE = {};

  private static final ClassValue<Part[]> STORED_PARTS =
      new ClassValue<>() {
        @Override
        protected Part[] computeValue(Class<?> type) {
          return type.isRecord() && hasForm(type, new HashSet<>()) ? parts(type, true) : NONE;
        }
      };

  private static final ClassValue<Part[]> HELD_PARTS =
      new ClassValue<>() {
        @Override
        protected Part[] computeValue(Class<?> type) {
          return parts(type, false);
        }
      };

  private NullCheck() {}

  /// A component that has to be read.
  ///
  /// @param isNested whether its value is a list or may be a record
  private record Part(String name, MethodHandle getter, boolean isRequired, boolean isNested) {
    @Nullable Object of(Object record) {
      try {
        return (Object) getter.invokeExact(record);
      } catch (RuntimeException | Error e) {
        throw e;
      } catch (Throwable e) {
        throw new IllegalStateException(e);
      }
    }
  }

  /// Checks a record with everything in it.
  ///
  /// @throws IllegalArgumentException if it cannot be written; the message names the component
  public static void of(Object record) {
    Object stored = record instanceof Reshaped reshaped ? reshaped.storedShape() : record;
    check(stored, STORED_PARTS.get(stored.getClass()));
  }

  /// Checks the records and lists that a record holds. That record is not stored itself, so its own
  /// components may be `null`.
  ///
  /// @throws IllegalArgumentException if one cannot be written; the message names the component
  public static void within(Object holder) {
    check(holder, HELD_PARTS.get(holder.getClass()));
  }

  private static void check(Object record, Part[] parts) {
    for (Part part : parts) {
      Object value = part.of(record);
      if (value == null && part.isRequired) throw missing("a value", record, part);
      if (value != null && part.isNested) checkNested(value, record, part);
    }
  }

  private static void checkNested(Object value, Object record, Part part) {
    if (value instanceof Record) of(value);
    // Most lists are empty, and an iterator for each would add a tenth to the engine's allocation.
    else if (value instanceof List<?> list && !list.isEmpty()) {
      for (Object each : list) {
        if (each == null) throw missing("each item", record, part);
        checkNested(each, record, part);
      }
    }
  }

  private static IllegalArgumentException missing(String what, Object record, Part part) {
    return new IllegalArgumentException(
        "Expected %s of %s.%s, but it is null"
            .formatted(what, record.getClass().getSimpleName(), part.name));
  }

  private static Part[] parts(Class<?> type, boolean isStored) {
    var parts = new ArrayList<Part>();
    for (RecordComponent component : storedComponents(type)) {
      // The value of a type variable may be any record.
      boolean isOpen = component.getType() == Object.class;
      if (!isOpen && !hasForm(component.getGenericType(), new HashSet<>())) continue;
      ValueForm form = isOpen ? null : ValueForm.of(component.getGenericType());
      boolean isNested = !(form instanceof ValueForm.Simple || form instanceof ValueForm.EnumOf);
      boolean isRequired =
          isStored && form != null && !form.isNullable() && !component.getType().isPrimitive();
      if (isNested || isRequired)
        parts.add(new Part(component.getName(), getter(component), isRequired, isNested));
    }
    return parts.toArray(NONE);
  }

  private static boolean hasForm(Type type, Set<Class<?>> seen) {
    ValueForm form;
    try {
      form = ValueForm.of(type);
    } catch (IllegalArgumentException _) {
      return false;
    }
    while (form instanceof ValueForm.ListOf(ValueForm element)) form = element;
    if (!(form instanceof ValueForm.RecordOf(Class<?> record)) || !seen.add(record)) return true;
    for (RecordComponent component : storedComponents(record))
      if (!hasForm(component.getGenericType(), seen)) return false;
    return true;
  }

  private static List<RecordComponent> storedComponents(Class<?> type) {
    var stored = new ArrayList<RecordComponent>();
    for (RecordComponent component : type.getRecordComponents())
      if (!component.isAnnotationPresent(NotStored.class)) stored.add(component);
    return stored;
  }

  private static MethodHandle getter(RecordComponent component) {
    Class<?> type = component.getDeclaringRecord();
    try {
      return MethodHandles.privateLookupIn(type, MethodHandles.lookup())
          .findGetter(type, component.getName(), component.getType())
          .asType(MethodType.methodType(Object.class, Object.class));
    } catch (ReflectiveOperationException e) {
      throw new IllegalArgumentException("Expected access to %s".formatted(type), e);
    }
  }
}
