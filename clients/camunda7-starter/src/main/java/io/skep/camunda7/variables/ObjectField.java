package io.skep.camunda7.variables;

import com.fasterxml.jackson.annotation.JsonBackReference;
import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import com.fasterxml.jackson.databind.annotation.JsonSerialize;
import com.fasterxml.jackson.databind.introspect.AnnotatedMember;
import com.fasterxml.jackson.databind.introspect.BeanPropertyDefinition;
import com.fasterxml.jackson.databind.ser.std.BeanSerializerBase;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.core.ResolvableType;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/// A field of one of the application's objects.
///
/// @param property its name in JSON, or null if Jackson ignores it
/// @param hasOwnFormat whether an annotation decides what its JSON is
/// @param type as declared, with [JavaType#ANY] wherever that does not determine the class
/// @param classes those that the declaration names. Jackson creates them anyway, so they need no
///   trust
record ObjectField(
    Field field,
    @Nullable String property,
    boolean hasOwnFormat,
    JavaType type,
    Map<String, Class<?>> classes) {
  private static final int MAX_TYPE_DEPTH = 10;

  /// Returns whether Jackson writes this class property by property.
  static boolean isBean(Class<?> type, ObjectMapper mapper) {
    try {
      return !TrustedClasses.isJdk(type)
          && mapper.getSerializerProviderInstance().findValueSerializer(type)
              instanceof BeanSerializerBase;
    } catch (JsonMappingException e) {
      return false;
    }
  }

  /// Returns the accessible fields of a class that are neither static nor transient.
  static List<ObjectField> of(Class<?> owner, ObjectMapper mapper) {
    var properties = new HashMap<String, BeanPropertyDefinition>();
    for (var each :
        mapper.getSerializationConfig().introspect(mapper.constructType(owner)).findProperties())
      properties.put(each.getInternalName(), each);
    var fields = new ArrayList<ObjectField>();
    ReflectionUtils.doWithFields(
        owner,
        field -> {
          // A subclass's field hides one with the same name.
          BeanPropertyDefinition property = properties.remove(field.getName());
          AnnotatedMember member = property == null ? null : property.getAccessor();
          boolean isWritten = member != null && !member.hasAnnotation(JsonBackReference.class);
          boolean hasOwnFormat =
              member != null
                  && Stream.of(
                          JsonFormat.class,
                          JsonSerialize.class,
                          JsonDeserialize.class,
                          JsonTypeInfo.class)
                      .anyMatch(member::hasAnnotation);
          var classes = new HashMap<String, Class<?>>();
          JavaType type = typeOf(ResolvableType.forField(field, owner), classes, 0);
          fields.add(
              new ObjectField(
                  field,
                  isWritten && property != null ? property.getName() : null,
                  hasOwnFormat,
                  type,
                  classes));
        },
        field ->
            (field.getModifiers() & (Modifier.STATIC | Modifier.TRANSIENT)) == 0
                && !field.isSynthetic()
                && field.trySetAccessible());
    return fields;
  }

  private static JavaType typeOf(
      ResolvableType declared, Map<String, Class<?>> classes, int depth) {
    Class<?> raw = ClassUtils.resolvePrimitiveIfNecessary(declared.toClass());
    if (depth > MAX_TYPE_DEPTH) return JavaType.ANY;
    if (Map.class.isAssignableFrom(raw)) {
      ResolvableType map = declared.asMap();
      return new JavaType(
          SortedMap.class.isAssignableFrom(raw) ? "java.util.TreeMap" : "java.util.LinkedHashMap",
          List.of(
              typeOf(map.getGeneric(0), classes, depth + 1),
              typeOf(map.getGeneric(1), classes, depth + 1)));
    }
    if (Collection.class.isAssignableFrom(raw))
      return new JavaType(
          collectionFor(raw),
          List.of(typeOf(declared.asCollection().getGeneric(0), classes, depth + 1)));
    boolean isOpen =
        raw == Object.class
            || (TrustedClasses.isJdk(raw) && Modifier.isAbstract(raw.getModifiers()));
    // Without its type arguments, a generic class could not be read on its own.
    if (isOpen || raw.getTypeParameters().length > 0) return JavaType.ANY;
    for (Class<?> each = raw; each != null; each = each.getComponentType())
      classes.put(each.getTypeName(), each);
    return new JavaType(raw.getTypeName(), List.of());
  }

  private static String collectionFor(Class<?> raw) {
    if (SortedSet.class.isAssignableFrom(raw)) return "java.util.TreeSet";
    if (Set.class.isAssignableFrom(raw)) return "java.util.LinkedHashSet";
    return Queue.class.isAssignableFrom(raw) ? "java.util.LinkedList" : "java.util.ArrayList";
  }

  /// Returns whether the declaration accepts any object somewhere, which Jackson reads as a map.
  boolean acceptsAnyObject() {
    return field
        .getGenericType()
        .getTypeName()
        .matches(".*\\bjava\\.(lang\\.Object|io\\.Serializable)\\b.*");
  }

  @Nullable Object get(Object owner) {
    return ReflectionUtils.getField(field, owner);
  }
}
