package io.skep.bootstrap.architecture;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Checks that the modules are where `docs/internals/architecture.md` says.
class LayoutTest {
  private static final Pattern ALLOWED =
      Pattern.compile(
          "domain|ports-(in|out)|adapters-(grpc|http|raft|sbe)|bootstrap|examples"
              + "|(adapters|use-cases|libs|clients)/[a-z0-9-]+|testing/[a-z0-9/-]+");

  @Test
  void shouldShowEveryGroupOfModulesInTheReadme() throws IOException {
    String readme = Files.readString(MavenModules.ROOT.resolve("README.md"));

    for (String module : MavenModules.directories())
      assertTrue(readme.contains("[`%s`](".formatted(module.split("/", -1)[0])), module);
  }

  @Test
  void shouldKeepOnlyTheFixedModulesAndExamplesAtTheTopLevel() throws IOException {
    List<String> modules = MavenModules.directories();

    assertTrue(modules.contains("domain"));
    assertEquals(List.of(), modules.stream().filter(ALLOWED.asMatchPredicate().negate()).toList());
  }

  @ParameterizedTest
  @ValueSource(strings = {"cli", "tools/cli", "adapters/rest/search", "adapters-kafka"})
  void shouldRejectModuleElsewhere(String module) {
    assertFalse(ALLOWED.matcher(module).matches());
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "adapters", "clients", "libs", "testing", "use-cases"})
  void shouldBuildEveryModuleIn(String group) throws IOException {
    var unlisted = new TreeSet<String>();
    try (var directories = Files.newDirectoryStream(MavenModules.ROOT.resolve(group))) {
      for (Path directory : directories)
        if (Files.exists(directory.resolve("pom.xml")))
          unlisted.add(MavenModules.ROOT.relativize(directory).toString());
    }
    assertFalse(unlisted.isEmpty());

    MavenModules.directories().forEach(unlisted::remove);

    assertEquals(List.of(), List.copyOf(unlisted));
  }
}
