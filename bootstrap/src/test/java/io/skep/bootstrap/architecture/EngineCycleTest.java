package io.skep.bootstrap.architecture;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/// Keeps the dependency cycle in the engine's `process` layer from growing. A concept is a package
/// directly below the layer, with its subpackages. `docs/internals/engine.md` explains the cycle.
class EngineCycleTest {
  private static final String LAYER = "io.skep.domain.engine.process";

  private static final Set<String> CYCLE =
      Set.of(
          "audit",
          "businessid",
          "camunda7",
          "compensation",
          "condition",
          "decision",
          "deployment",
          "element",
          "incident",
          "instance",
          "job",
          "message",
          "signal",
          "timer",
          "trace",
          "usertask",
          "variable");

  private static final Map<String, Set<String>> DEPENDENCIES = readDependencies();

  @Test
  void shouldHaveOnlyTheKnownConceptsInACycle() {
    assertEquals(
        new TreeSet<>(CYCLE),
        conceptsInCycles(DEPENDENCIES),
        "Keep a new concept above or below the cycle, and remove one that left it from CYCLE");
  }

  @Test
  void shouldCatchAConceptThatJoinsTheCycle() {
    // given
    var dependencies = new HashMap<>(DEPENDENCIES);
    dependencies.put("slot", Set.of("element"));

    // when
    Set<String> joined = conceptsInCycles(dependencies);
    joined.removeAll(CYCLE);

    // then
    assertEquals(Set.of("slot"), joined);
  }

  @Test
  void shouldCatchASecondCycle() {
    var dependencies = Map.of("above", Set.of("a"), "a", Set.of("b"), "b", Set.of("a", "below"));

    assertEquals(Set.of("a", "b"), conceptsInCycles(dependencies));
  }

  /// For each concept, the other concepts that it uses directly.
  private static Map<String, Set<String>> readDependencies() {
    var dependencies = new HashMap<String, Set<String>>();
    for (JavaClass type :
        new ClassFileImporter()
            .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
            .withImportOption(location -> !location.contains("-tests.jar"))
            .importPackages(LAYER)) {
      String from = conceptOf(type);
      for (Dependency dependency : type.getDirectDependenciesFromSelf()) {
        String to = conceptOf(dependency.getTargetClass());
        if (!to.isEmpty() && !to.equals(from))
          dependencies.computeIfAbsent(from, _ -> new HashSet<>()).add(to);
      }
    }
    return dependencies;
  }

  /// Empty for a class outside the layer's concepts.
  private static String conceptOf(JavaClass type) {
    String name = type.getPackageName();
    if (!name.startsWith(LAYER + ".")) return "";
    return name.substring(LAYER.length() + 1).replaceFirst("\\..*", "");
  }

  private static Set<String> conceptsInCycles(Map<String, Set<String>> dependencies) {
    var inCycles = new TreeSet<String>();
    dependencies.forEach(
        (concept, direct) -> {
          var reached = new HashSet<String>();
          var pending = new ArrayDeque<>(direct);
          while (!pending.isEmpty()) {
            String next = pending.remove();
            if (reached.add(next)) pending.addAll(dependencies.getOrDefault(next, Set.of()));
          }
          if (reached.contains(concept)) inCycles.add(concept);
        });
    return inCycles;
  }
}
