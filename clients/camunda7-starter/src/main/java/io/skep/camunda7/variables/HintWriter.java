package io.skep.camunda7.variables;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.camunda7.variables.Hints.Kind;
import java.beans.PropertyDescriptor;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeanUtils;

/// Goes through one value and its JSON together, and adds what reading the JSON would not restore.
final class HintWriter {
  /// Bounds the getters that return a new object of their own class.
  private static final int MAX_PROPERTY_DEPTH = 8;

  private final JavaValues values;

  /// The objects around the current part, outermost first.
  private final List<Object> ancestors = new ArrayList<>();

  HintWriter(JavaValues values) {
    this.values = values;
  }

  /// Adds the hints for a value, and returns whether [JavaValues#read] can restore it with them.
  ///
  /// @param field the field that holds the value, at any depth, or null outside objects
  boolean describe(
      @Nullable Object given,
      JsonNode json,
      JavaType expected,
      Hints hints,
      @Nullable ObjectField field) {
    Object value = ScriptValues.toJava(given);
    if (value == null) return json.isNull();
    if (value instanceof CharSequence) return json.isTextual();
    boolean isContainer = value instanceof Map || value instanceof Collection;
    JavaType type =
        isContainer
            ? containerType(value, expected)
            : expected.equals(JavaType.ANY) ? JavaType.of(value) : expected;
    boolean isShown =
        field == null
            && ((value instanceof Double && json.isNumber()) || json.has(ObjectMappers.CLASS));
    if (!type.equals(expected) && !isShown) hints.put(Kind.TYPE, type);
    if (value instanceof Map<?, ?> map) return describeMap(map, json, type, hints, field);
    if (value instanceof Collection<?> items)
      return describeItems(items, json, type.argument(0), hints, field)
          && !(items instanceof SortedSet<?> set && set.comparator() != null);
    if (value instanceof Object[] array) {
      var itemType = new JavaType(type.name().replaceFirst("\\[]$", ""), List.of());
      return describeItems(Arrays.asList(array), json, itemType, hints, field)
          && canLoad(type, field);
    }
    if (json instanceof ObjectNode object && values.isBean(value.getClass())) {
      describeObject(value, object);
      if (object.has(ObjectMappers.CLASS)) return true;
      boolean isGeneric = value.getClass().getTypeParameters().length > 0;
      if (!type.equals(JavaType.of(value))
          || (isGeneric && field != null && !field.acceptsAnyObject())) return false;
    } else if (json.isContainerNode() && !value.getClass().isArray()) return false;
    return canLoad(type, field);
  }

  private static JavaType containerType(Object value, JavaType expected) {
    JavaType actual = JavaType.of(value);
    if (actual.equals(JavaType.ANY)) return expected;
    return expected.arguments().stream().allMatch(JavaType.ANY::equals)
        ? actual
        : new JavaType(actual.name(), expected.arguments());
  }

  /// @throws IllegalArgumentException if the value would come back as a map or a string
  private boolean canLoad(JavaType type, @Nullable ObjectField field) {
    if (field == null || field.classes().containsKey(type.name())) return true;
    if (field.acceptsAnyObject() && !field.hasOwnFormat()) values.trusted.check(type.name());
    return values.trusted.contains(type.name());
  }

  private boolean describeItems(
      Collection<?> items, JsonNode json, JavaType type, Hints hints, @Nullable ObjectField field) {
    if (!json.isArray() || json.size() != items.size()) return false;
    boolean isExact = true;
    int index = 0;
    for (Object each : items) {
      isExact &= describe(each, json.get(index), type, hints.at(index), field);
      index++;
    }
    return isExact;
  }

  private boolean describeMap(
      Map<?, ?> map, JsonNode json, JavaType type, Hints hints, @Nullable ObjectField field) {
    if (!json.isObject() || json.size() != map.size()) return false;
    boolean isExact = !(map instanceof SortedMap<?, ?> sorted && sorted.comparator() != null);
    Iterator<Map.Entry<String, JsonNode>> members = json.properties().iterator();
    for (Map.Entry<?, ?> each : map.entrySet()) {
      Map.Entry<String, JsonNode> member = members.next();
      Hints own = hints.at(member.getKey());
      Object key = each.getKey();
      if (key instanceof CharSequence) isExact &= member.getKey().equals(key.toString());
      else if (key == null || !(key instanceof Enum || TrustedClasses.isJdk(key.getClass())))
        isExact = false;
      else if (type.argument(0).equals(JavaType.ANY)) {
        JavaType keyType =
            JavaType.of(key).equals(JavaType.ANY)
                ? JavaType.named(key.getClass())
                : JavaType.of(key);
        own.put(Kind.KEY_TYPE, keyType);
        isExact &= canLoad(keyType, field);
      }
      isExact &= describe(each.getValue(), member.getValue(), type.argument(1), own, field);
    }
    return isExact;
  }

  private void describeObject(Object object, ObjectNode json) {
    Hints hints = Hints.parse("");
    ancestors.add(object);
    for (ObjectField field : values.fieldsOf(object.getClass())) {
      Object value = field.get(object);
      String property = field.property();
      if (value == null) continue;
      if (property != null && json.has(property))
        describeField(field, value, json.get(property), hints.at(property));
      else if (distanceTo(value) >= 0 && !value.getClass().isRecord())
        hints
            .at(field.field().getName())
            .put(
                property == null ? Kind.IGNORED_REFERENCE : Kind.BACK_REFERENCE,
                Integer.toString(distanceTo(value)));
    }
    if (ancestors.size() <= MAX_PROPERTY_DEPTH) addPropertiesOfModels(object, json);
    ancestors.remove(ancestors.size() - 1);
    hints.storeIn(json);
  }

  private void describeField(ObjectField field, Object value, JsonNode json, Hints hints) {
    Hints own = Hints.parse("");
    if (describe(value, json, field.type(), own, field) && !field.hasOwnFormat()) {
      boolean hasOrder = value instanceof LinkedHashSet<?> set && set.size() > 1;
      if (own.isEmpty()
          && !hasOrder
          && !has(json, Kind.FIELD, Kind.BACK_REFERENCE, Kind.IGNORED_REFERENCE)) return;
      hints.add(own);
      hints.put(Kind.FIELD, "");
    } else if (has(json, Kind.BACK_REFERENCE)) throw JavaValues.cycle();
  }

  /// Returns whether an object in the JSON has such a hint.
  private static boolean has(JsonNode json, Kind... kinds) {
    return json.findValuesAsText(Hints.PROPERTY).stream()
        .anyMatch(text -> Arrays.stream(kinds).anyMatch(kind -> text.contains(kind.symbol + "=")));
  }

  /// Returns -1 if the value is not around the current part.
  @SuppressWarnings("ReferenceEquality")
  private int distanceTo(Object value) {
    for (int i = ancestors.size() - 1; i >= 0; i--)
      if (ancestors.get(i) == value) return ancestors.size() - 1 - i;
    return -1;
  }

  /// Camunda 7's expressions call getters, whatever Jackson's annotations say.
  private void addPropertiesOfModels(Object object, ObjectNode json) {
    for (PropertyDescriptor property : BeanUtils.getPropertyDescriptors(object.getClass())) {
      String name = property.getName();
      Method getter = property.getReadMethod();
      if (getter == null
          || json.has(name)
          || name.equals("class")
          || !values.propertiesOfModels.contains(name)
          || !getter.trySetAccessible()) continue;
      Object value;
      try {
        value = getter.invoke(object);
      } catch (ReflectiveOperationException e) {
        // In Camunda 7, only an expression that reads this property fails.
        continue;
      }
      if (value != null && distanceTo(value) >= 0) continue;
      JsonNode written = values.tree(value);
      json.set(name, written);
      describe(value, written, JavaType.ANY, Hints.parse(""), null);
    }
  }
}
