package io.skep.camunda7.api;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import org.springframework.util.ClassUtils;

/// The two engines whose Java APIs differ only in their package names.
public enum Vendor {
  CAMUNDA,
  OPERATON;

  /// Returns the only engine on the class path.
  ///
  /// @throws IllegalStateException if there is none, or if there are both
  public static Vendor detect(ClassLoader loader) {
    List<Vendor> found =
        Arrays.stream(values())
            .filter(each -> ClassUtils.isPresent(each.className("engine.ProcessEngine"), loader))
            .toList();
    if (found.size() == 1) return found.get(0);
    throw new IllegalStateException(
        found.isEmpty()
            ? "Expected camunda-engine or operaton-engine on the class path, but found neither. Keep the engine's Spring Boot starter as a dependency: it provides the interfaces that your code implements"
            : "Expected either camunda-engine or operaton-engine on the class path, but found both. Remove one, or set skep.camunda7.api to camunda or operaton");
  }

  /// Returns `camunda` or `operaton`, as in package names and property names.
  public String id() {
    return name().toLowerCase(Locale.ROOT);
  }

  /// Returns the full name of one of the engine's classes.
  ///
  /// @param name relative to `org.camunda.bpm`, or to `org.camunda` if it starts with `spin.`
  public String className(String name) {
    return "org." + id() + (name.startsWith("spin.") ? "." : ".bpm.") + name;
  }
}
