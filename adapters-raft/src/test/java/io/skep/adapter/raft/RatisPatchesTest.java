package io.skep.adapter.raft;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Holds `docs/internals/ratis.md` to the code, and to the version of Ratis.
class RatisPatchesTest {
  private static final Path PAGE = Path.of("../docs/internals/ratis.md");
  private static final Pattern CLASS = Pattern.compile("`([A-Z]\\w+)`");

  @Test
  void shouldHaveBeenReviewedAgainstThisVersion() throws IOException {
    var ratis = new Properties();
    try (InputStream in =
        getClass()
            .getResourceAsStream("/META-INF/maven/org.apache.ratis/ratis-server/pom.properties")) {
      ratis.load(in);
    }
    String version = ratis.getProperty("version");

    assertTrue(
        Files.readString(PAGE).contains("Reviewed against **Ratis " + version + "**"),
        "Expected the patches in docs/internals/ratis.md to be reviewed against Ratis %s. That page says how"
            .formatted(version));
  }

  @Test
  void shouldListEachClassInThePackagesOfRatis() throws IOException {
    String firstTable = Files.readString(PAGE).split("\n## ", -1)[1];

    assertEquals(classesIn("src/main/java/org/apache/ratis"), column(firstTable, 1));
  }

  @Test
  void shouldNameClassesAndTestsThatExist() throws IOException {
    String page = Files.readString(PAGE);
    Set<String> named = column(page, 1);
    named.addAll(column(page, 3));
    assertFalse(named.isEmpty());

    named.removeAll(classesIn("src"));

    assertEquals(Set.of(), named);
  }

  private static Set<String> column(String tables, int column) {
    var names = new TreeSet<String>();
    for (String row : tables.lines().filter(line -> line.startsWith("| `")).toList()) {
      List<String> found =
          CLASS.matcher(row.split("\\|", -1)[column]).results().map(name -> name.group(1)).toList();
      assertFalse(found.isEmpty(), row);
      names.addAll(found);
    }
    return names;
  }

  private static Set<String> classesIn(String directory) throws IOException {
    var names = new TreeSet<String>();
    try (Stream<Path> files = Files.walk(Path.of(directory))) {
      files
          .map(file -> file.getFileName().toString())
          .filter(name -> name.endsWith(".java") && !name.equals("package-info.java"))
          .forEach(name -> names.add(name.replace(".java", "")));
    }
    return names;
  }
}
