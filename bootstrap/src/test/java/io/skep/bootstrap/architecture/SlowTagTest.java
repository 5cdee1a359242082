package io.skep.bootstrap.architecture;

import static java.util.stream.Collectors.toSet;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.platform.commons.support.AnnotationSupport;

/// Keeps tests that start a broker out of a plain `mvn verify`.
class SlowTagTest {
  private static final Set<String> BROKERS =
      Set.of(
          "io.skep.bootstrap.InJvmCluster",
          "io.skep.harness.SkepProcess",
          "io.skep.harness.ProcessCluster");

  private static final JavaClasses TESTS =
      new ClassFileImporter().importPath("target/test-classes");

  @Test
  void shouldTagEveryTestThatStartsABroker() {
    List<String> untagged =
        testsThatStartABroker().stream()
            .filter(test -> !isSlow(test))
            .map(JavaClass::getName)
            .sorted()
            .toList();

    assertEquals(List.of(), untagged, "Expected @Tag(\"slow\") on each test that starts a broker");
  }

  @Test
  void shouldFindBrokersThatAreStartedDirectlyOrByAFixture() {
    Set<String> found =
        testsThatStartABroker().stream().map(JavaClass::getSimpleName).collect(toSet());

    assertTrue(
        found.containsAll(Set.of("OutboundConnectorsTest", "MaskingTest", "WebhooksTest")),
        found::toString);
  }

  private static List<JavaClass> testsThatStartABroker() {
    return TESTS.stream()
        .filter(type -> type.getSimpleName().matches(".*(Test|IT)"))
        .filter(test -> reachesABroker(test, new HashSet<>()))
        .toList();
  }

  private static boolean reachesABroker(JavaClass type, Set<JavaClass> visited) {
    if (BROKERS.contains(type.getName())) return true;
    if (!TESTS.contain(type.getName()) || !visited.add(type)) return false;
    return type.getDirectDependenciesFromSelf().stream()
        .map(Dependency::getTargetClass)
        .anyMatch(target -> reachesABroker(target, visited));
  }

  private static boolean isSlow(JavaClass test) {
    return AnnotationSupport.findRepeatableAnnotations(test.reflect(), Tag.class).stream()
        .anyMatch(tag -> tag.value().equals("slow"));
  }
}
