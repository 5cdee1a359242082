package io.skep.camunda7.api;

import java.lang.reflect.Executable;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.util.ClassUtils;

/// Selects among overloads, and calls them so that exceptions arrive unwrapped.
final class Reflection {
  private static final ClassValue<Map<String, List<Method>>> METHODS =
      new ClassValue<>() {
        @Override
        protected Map<String, List<Method>> computeValue(Class<?> type) {
          return Arrays.stream(type.getMethods())
              .collect(
                  Collectors.groupingBy(
                      Method::getName, ConcurrentHashMap::new, Collectors.toList()));
        }
      };

  interface Call {
    @Nullable Object run() throws ReflectiveOperationException;
  }

  private Reflection() {}

  static List<Method> methods(Class<?> type, String name) {
    return METHODS.get(type).getOrDefault(name, List.of());
  }

  /// Returns the most specific candidate that accepts these argument types, or null. A null type
  /// stands for a null argument.
  static <T extends Executable> @Nullable T select(List<T> candidates, @Nullable Class<?>[] given) {
    T best = null;
    for (T candidate : candidates)
      if (accepts(candidate, given)
          && (best == null || accepts(best, candidate.getParameterTypes()))) best = candidate;
    return best;
  }

  static @Nullable Class<?>[] typesOf(@Nullable Object[] arguments) {
    @Nullable Class<?>[] types = new Class<?>[arguments.length];
    for (int i = 0; i < types.length; i++) {
      Object argument = arguments[i];
      if (argument != null) types[i] = argument.getClass();
    }
    return types;
  }

  private static boolean accepts(Executable candidate, @Nullable Class<?>[] given) {
    Class<?>[] wanted = candidate.getParameterTypes();
    if (wanted.length != given.length) return false;
    for (int i = 0; i < wanted.length; i++) {
      Class<?> type = given[i];
      if (type == null ? wanted[i].isPrimitive() : !ClassUtils.isAssignable(wanted[i], type))
        return false;
    }
    return true;
  }

  /// Rethrows the target's exception as it is, even a checked one: a delegate may throw any, and
  /// the job's error message should name it.
  static @Nullable Object run(Call call) {
    try {
      return call.run();
    } catch (InvocationTargetException e) {
      throw Reflection.<RuntimeException>rethrow(e.getTargetException());
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(e.toString(), e);
    }
  }

  @SuppressWarnings("unchecked")
  private static <E extends Throwable> RuntimeException rethrow(Throwable thrown) throws E {
    throw (E) thrown;
  }
}
