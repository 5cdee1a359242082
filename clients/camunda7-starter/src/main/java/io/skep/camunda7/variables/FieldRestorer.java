package io.skep.camunda7.variables;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import io.skep.camunda7.variables.Hints.Kind;
import java.lang.reflect.Constructor;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeanInstantiationException;
import org.springframework.beans.BeanUtils;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/// A place inside a value that is being read. It corrects the fields of an object there, after
/// Jackson has created it, as the object's [Hints] say.
///
/// @param declared the classes that the enclosing field's declaration names
/// @param ancestors the enclosing objects, innermost first
record FieldRestorer(JavaValues values, Map<String, Class<?>> declared, List<Object> ancestors) {

  Class<?> load(String name) {
    Class<?> type = declared.get(name);
    return type != null ? type : values.trusted.load(name);
  }

  /// Returns the same object, or for a record another one.
  Object restore(Object object, JsonNode json) {
    Hints hints = Hints.in(json);
    if (hints.isEmpty() || !values.isBean(object.getClass())) return object;
    var inner = new ArrayList<>(ancestors);
    inner.add(0, object);
    var components = new HashMap<String, @Nullable Object>();
    boolean isChanged = false;
    for (ObjectField field : values.fieldsOf(object.getClass())) {
      Object value = valueOf(field, json, hints, inner);
      Object current = field.get(object);
      boolean fits = value != null && ClassUtils.isAssignableValue(field.field().getType(), value);
      if (value != null && !fits) refill(current, value);
      else if (fits && !object.getClass().isRecord())
        ReflectionUtils.setField(field.field(), object, value);
      components.put(field.field().getName(), fits ? value : current);
      isChanged |= fits;
    }
    return isChanged && object.getClass().isRecord()
        ? create(object.getClass(), components)
        : object;
  }

  /// Returns null to keep what Jackson has read.
  private @Nullable Object valueOf(
      ObjectField field, JsonNode json, Hints hints, List<Object> inner) {
    for (Kind kind : List.of(Kind.BACK_REFERENCE, Kind.IGNORED_REFERENCE)) {
      String distance = hints.at(field.field().getName()).get(kind);
      // An expression may have copied this object out of the enclosing one.
      if (distance != null
          && distance.matches("\\d{1,6}")
          && Integer.parseInt(distance) < inner.size())
        return inner.get(Integer.parseInt(distance));
    }
    String property = field.property();
    if (property == null || hints.at(property).get(Kind.FIELD) == null) return null;
    try {
      return values.read(
          json.path(property),
          field.type(),
          hints.at(property),
          new FieldRestorer(values, field.classes(), inner));
    } catch (IllegalArgumentException e) {
      // Jackson can read some parts only within the whole, such as references by ID.
      if (e.getCause() instanceof JsonProcessingException) return null;
      throw e;
    }
  }

  /// For a field whose class is a particular collection, such as `ConcurrentHashMap`.
  @SuppressWarnings("unchecked") // The items have the field's declared types.
  private static void refill(@Nullable Object current, Object value) {
    try {
      if (current instanceof Map<?, ?> map && value instanceof Map<?, ?> entries) {
        map.clear();
        ((Map<Object, Object>) map).putAll(entries);
      } else if (current instanceof Collection<?> collection
          && value instanceof Collection<?> items) {
        collection.clear();
        ((Collection<Object>) collection).addAll(items);
      }
    } catch (UnsupportedOperationException e) {
      throw new IllegalArgumentException(
          "its %s cannot be filled. Declare the field as a List, Set or Map"
              .formatted(String.valueOf(ClassUtils.getDescriptiveType(current))),
          e);
    }
  }

  private static Object create(Class<?> type, Map<String, @Nullable Object> components) {
    RecordComponent[] parts = type.getRecordComponents();
    try {
      Constructor<?> canonical =
          type.getDeclaredConstructor(
              Arrays.stream(parts).map(RecordComponent::getType).toArray(Class<?>[]::new));
      return BeanUtils.instantiateClass(
          canonical, Arrays.stream(parts).map(each -> components.get(each.getName())).toArray());
    } catch (NoSuchMethodException | BeanInstantiationException e) {
      throw new IllegalArgumentException(
          "it is not a %s: %s".formatted(type.getName(), e.getMessage()), e);
    }
  }
}
