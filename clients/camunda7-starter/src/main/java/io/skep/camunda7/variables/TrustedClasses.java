package io.skep.camunda7.variables;

import java.util.Collection;
import java.util.List;
import java.util.Set;
import org.springframework.util.ClassUtils;

/// Decides which classes a variable may name. Every client that can set a variable can name a
/// class, so the name is checked before the class is loaded.
final class TrustedClasses {
  private static final Set<String> JDK_VALUES =
      Set.of(
          "java.lang.Object",
          "java.lang.String",
          "java.lang.Boolean",
          "java.lang.Character",
          "java.lang.Byte",
          "java.lang.Short",
          "java.lang.Integer",
          "java.lang.Long",
          "java.lang.Float",
          "java.lang.Double",
          "java.math.BigDecimal",
          "java.math.BigInteger",
          "java.net.URI",
          "java.sql.Date",
          "java.sql.Timestamp",
          "java.util.Currency",
          "java.util.Date",
          "java.util.GregorianCalendar",
          "java.util.Locale",
          "java.util.UUID");

  /// Collections are only inspected. The converter creates a standard one of the same kind.
  private static final String JDK_CONTAINER =
      "java\\.util\\.[\\w$]*(List|List12|ListN|Set|Set12|SetN|Map|Map1|MapN|Collection|Deque|Queue|Vector)";

  private final List<String> packages;
  private final ClassLoader loader;

  TrustedClasses(Collection<String> packages, ClassLoader loader) {
    this.packages = List.copyOf(packages);
    this.loader = loader;
  }

  static boolean isJdk(Class<?> type) {
    return type.isPrimitive() || type.getName().startsWith("java.");
  }

  boolean contains(String name) {
    if (name.endsWith("[]")) return contains(name.substring(0, name.length() - 2));
    return JDK_VALUES.contains(name)
        || name.matches("java\\.time\\.[A-Z]\\w+|boolean|byte|char|short|int|long|float|double")
        || name.matches(JDK_CONTAINER)
        || packages.stream().anyMatch(each -> name.equals(each) || name.startsWith(each + "."));
  }

  /// @throws IllegalArgumentException if the class is not trusted
  void check(String name) {
    if (!contains(name))
      throw new IllegalArgumentException(
          "the class '%s' is not in a trusted package. If it is safe to create from JSON, add its package to skep.camunda7.trusted-packages"
              .formatted(name));
  }

  /// @throws IllegalArgumentException if the class is not trusted or does not exist
  Class<?> load(String name) {
    check(name);
    try {
      return ClassUtils.forName(name, loader);
    } catch (ClassNotFoundException | LinkageError e) {
      throw new IllegalArgumentException("the application has no class '%s'".formatted(name), e);
    }
  }
}
