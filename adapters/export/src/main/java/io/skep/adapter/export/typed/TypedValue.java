package io.skep.adapter.export.typed;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.core.StreamWriteConstraints;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Proxy;
import java.lang.reflect.Type;
import java.lang.reflect.WildcardType;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// A dynamic proxy that implements any of the protocol's value interfaces on top of a JSON object.
/// A getter whose field is missing returns the default from [Property].
final class TypedValue implements InvocationHandler {
  /// Without Jackson's limits: what the engine has accepted has to reach exporters.
  static final ObjectMapper JSON =
      new ObjectMapper(
          JsonFactory.builder()
              .streamReadConstraints(
                  StreamReadConstraints.builder()
                      .maxNameLength(Integer.MAX_VALUE)
                      .maxStringLength(Integer.MAX_VALUE)
                      .maxNumberLength(Integer.MAX_VALUE)
                      .maxNestingDepth(Integer.MAX_VALUE)
                      .build())
              .streamWriteConstraints(
                  StreamWriteConstraints.builder().maxNestingDepth(Integer.MAX_VALUE).build())
              // Users choose the names, so a shared name table would grow, or reject collisions.
              .disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES)
              .enable(StreamReadFeature.USE_FAST_BIG_NUMBER_PARSER)
              .build());

  private final Class<?> type;
  private final Map<?, ?> said;
  private @Nullable String json;

  private TypedValue(Class<?> type, Map<?, ?> said, @Nullable String json) {
    this.type = type;
    this.said = said;
    this.json = json;
  }

  /// @param type the interface to implement
  /// @param said the fields by name, as Jackson parses them
  /// @param json the same fields as text; `null` to serialize them on demand
  static Object of(Class<?> type, Map<?, ?> said, @Nullable String json) {
    var handler = new TypedValue(type, said, json);
    return Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler);
  }

  @Override
  public @Nullable Object invoke(Object proxy, Method method, Object[] arguments) throws Throwable {
    switch (method.getName()) {
      case "toJson", "toString" -> {
        if (method.getParameterCount() == 0) return json();
      }
      case "hashCode" -> {
        return said.hashCode();
      }
      case "equals" -> {
        return arguments[0] != null
            && Proxy.isProxyClass(arguments[0].getClass())
            && Proxy.getInvocationHandler(arguments[0]) instanceof TypedValue other
            && type == other.type
            && said.equals(other.said);
      }
      default -> {}
    }
    String name = Property.nameOf(method);
    boolean isSaid = name != null && said.containsKey(name);
    if (!isSaid && !Modifier.isAbstract(method.getModifiers()))
      return InvocationHandler.invokeDefault(proxy, method, arguments);
    if (isSaid) return convert(said.get(name), method.getGenericReturnType());
    Property property = name == null ? null : Property.of(type).get(name);
    if (property == null) throw new UnsupportedOperationException(method.toString());
    return convert(JSON.readValue(property.fallback(), Object.class), property.type());
  }

  private synchronized String json() throws JsonProcessingException {
    if (json == null) json = JSON.writeValueAsString(said);
    return json;
  }

  private static @Nullable Object convert(@Nullable Object from, Type to) {
    Class<?> type = raw(to);
    if (type == long.class || type == Long.class)
      return from == null ? -1L : number(from).longValue();
    if (type == int.class || type == Integer.class)
      return from == null ? -1 : number(from).intValue();
    if (type == boolean.class) return Boolean.TRUE.equals(from);
    if (from == null) return null;
    if (type == String.class) return from instanceof String text ? text : String.valueOf(from);
    if (type == byte[].class) return Base64.getDecoder().decode((String) from);
    if (type.isEnum()) return constant(type, (String) from);
    if (Collection.class.isAssignableFrom(type)) return collection((List<?>) from, to, type);
    if (Map.class.isAssignableFrom(type)) return map((Map<?, ?>) from, to);
    return type.isInterface() && from instanceof Map<?, ?> object ? of(type, object, null) : from;
  }

  private static Number number(Object from) {
    return from instanceof Number number ? number : Long.valueOf(from.toString());
  }

  /// A constant that only Skep has maps to the enum's unspecified constant, or else to `null`.
  private static @Nullable Object constant(Class<?> type, String name) {
    Object unspecified = null;
    for (Object constant : type.getEnumConstants()) {
      String known = ((Enum<?>) constant).name();
      if (known.equals(name)) return constant;
      if (Property.UNSPECIFIED.contains(known)) unspecified = constant;
    }
    return unspecified;
  }

  private static Object collection(List<?> from, Type to, Class<?> type) {
    Type item = argument(to, 0);
    Collection<Object> items =
        Set.class.isAssignableFrom(type) ? new LinkedHashSet<>() : new ArrayList<>();
    for (Object each : from) items.add(convert(each, item));
    return items instanceof Set<Object> set
        ? Collections.unmodifiableSet(set)
        : Collections.unmodifiableList((List<Object>) items);
  }

  private static Object map(Map<?, ?> from, Type to) {
    Type value = argument(to, 1);
    var converted = new LinkedHashMap<Object, Object>();
    from.forEach((name, each) -> converted.put(name, convert(each, value)));
    return Collections.unmodifiableMap(converted);
  }

  private static Type argument(Type type, int i) {
    return type instanceof ParameterizedType parameterized
        ? parameterized.getActualTypeArguments()[i]
        : Object.class;
  }

  private static Class<?> raw(Type type) {
    return switch (type) {
      case Class<?> plain -> plain;
      case ParameterizedType parameterized -> (Class<?>) parameterized.getRawType();
      case WildcardType wildcard -> raw(wildcard.getUpperBounds()[0]);
      default -> Object.class;
    };
  }
}
