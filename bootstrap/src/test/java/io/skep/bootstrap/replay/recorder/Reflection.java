package io.skep.bootstrap.replay.recorder;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;

/// Calls the classes of whichever release is on the class path.
final class Reflection {
  private static final Map<List<Object>, Optional<Method>> METHODS = new ConcurrentHashMap<>();
  private static final Map<Class<?>, Map<String, Class<?>>> RECORDS = new ConcurrentHashMap<>();
  private static final Map<Class<?>, RecordComponent[]> COMPONENTS = new ConcurrentHashMap<>();

  private Reflection() {}

  static Class<?> type(String name) {
    return find("io.skep." + name).orElseThrow();
  }

  static Optional<Class<?>> find(String name) {
    try {
      return Optional.of(Class.forName(name));
    } catch (ClassNotFoundException _) {
      return Optional.empty();
    }
  }

  /// The records that implement a sealed interface, by their simple names.
  static Map<String, Class<?>> recordsOf(Class<?> type) {
    return RECORDS.computeIfAbsent(type, Reflection::findRecords);
  }

  static RecordComponent[] componentsOf(Class<?> record) {
    return COMPONENTS.computeIfAbsent(record, Class::getRecordComponents);
  }

  private static Map<String, Class<?>> findRecords(Class<?> type) {
    var records = new TreeMap<String, Class<?>>();
    if (type.isRecord()) records.put(type.getSimpleName(), type);
    if (type.isSealed())
      for (Class<?> each : type.getPermittedSubclasses()) records.putAll(findRecords(each));
    return records;
  }

  static boolean has(Object target, String name, int parameterCount) {
    return method(target, name, parameterCount).isPresent();
  }

  static Object call(Object target, String name, Object... arguments) {
    return invoke(method(target, name, arguments.length).orElseThrow(), target, arguments);
  }

  static Object invoke(Method method, Object target, Object... arguments) {
    try {
      method.setAccessible(true);
      return method.invoke(target, arguments);
    } catch (InvocationTargetException e) {
      throw new IllegalStateException("Failed to call " + method, e.getCause());
    } catch (IllegalAccessException e) {
      throw new IllegalStateException(e);
    }
  }

  static Object create(Class<?> type, Class<?>[] parameters, Object... arguments) {
    try {
      var constructor = type.getDeclaredConstructor(parameters);
      constructor.setAccessible(true);
      return constructor.newInstance(arguments);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("Failed to create a " + type.getSimpleName(), e);
    }
  }

  static Object create(Class<?> type) {
    return create(type, new Class<?>[0]);
  }

  static Object constant(Class<?> type, String name) {
    try {
      var field = type.getDeclaredField(name);
      field.setAccessible(true);
      return field.get(null);
    } catch (ReflectiveOperationException e) {
      throw new NotInReleaseException(type.getSimpleName() + "." + name);
    }
  }

  private static Optional<Method> method(Object target, String name, int parameterCount) {
    Class<?> type = target instanceof Class<?> given ? given : target.getClass();
    return METHODS.computeIfAbsent(
        List.of(type, name, parameterCount),
        _ ->
            Arrays.stream(type.getMethods())
                .filter(
                    each ->
                        each.getName().equals(name) && each.getParameterCount() == parameterCount)
                .findFirst());
  }
}
