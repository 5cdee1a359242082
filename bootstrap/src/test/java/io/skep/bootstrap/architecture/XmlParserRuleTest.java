package io.skep.bootstrap.architecture;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Keeps the parsing of deployed models in `adapters/bpmn`. It reads sources, so that it also
/// covers the modules that are not in the jar.
class XmlParserRuleTest {
  private static final Pattern PARSER =
      Pattern.compile(
          "\\b(javax\\.xml\\.(parsers|stream|transform|xpath|validation|bind)|jakarta\\.xml"
              + "|org\\.xml\\.sax|org\\.w3c\\.dom\\.(ls|bootstrap)|dataformat\\.xml)\\.");

  /// The beginnings of the paths that may use an XML parser.
  private static final List<String> ALLOWED =
      List.of(
          "adapters/bpmn/",
          // It rewrites Camunda 7 files, and preserves their formatting.
          "clients/converter/src/main/java/io/skep/converter/xml/",
          // It reads the files of other engines, before they are deployed.
          "clients/mover/src/main/java/io/skep/mover/model/Outline.java",
          // It reads an application's Camunda 7 files and its processes.xml from the class path.
          "clients/camunda7-starter/src/main/java/io/skep/camunda7/model/Xml.java");

  private static boolean violates(String path, String source) {
    return PARSER.matcher(source).find() && ALLOWED.stream().noneMatch(path::startsWith);
  }

  @Test
  void shouldParseXmlOnlyWhereItIsAllowed() throws IOException {
    // given
    var violations = new TreeSet<String>();
    var unused = new TreeSet<>(ALLOWED);

    // when
    for (String module : MavenModules.directories()) {
      for (Path file : mainSources(module)) {
        String path =
            MavenModules.ROOT.relativize(file).toString().replace(File.separatorChar, '/');
        String source = Files.readString(file);
        if (violates(path, source)) violations.add(path);
        if (PARSER.matcher(source).find()) unused.removeIf(path::startsWith);
      }
    }

    // then
    assertEquals(Set.of(), violations, "Use ProcessReader.describe, or its REST route");
    assertEquals(Set.of(), unused, "Remove the exceptions that are no longer needed");
  }

  private static List<Path> mainSources(String module) throws IOException {
    Path sources = MavenModules.ROOT.resolve(module).resolve("src/main/java");
    if (!Files.isDirectory(sources)) return List.of();
    try (Stream<Path> files = Files.walk(sources)) {
      return files.filter(file -> file.toString().endsWith(".java")).toList();
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "import javax.xml.stream.XMLInputFactory;",
        "import org.xml.sax.XMLReader;",
        "var factory = javax.xml.parsers.DocumentBuilderFactory.newInstance();"
      })
  void shouldCatchAParserInAnotherModule(String source) {
    assertTrue(violates("clients/cli/src/main/java/io/skep/cli/ReadsModels.java", source));
    assertFalse(violates("adapters/bpmn/src/main/java/io/skep/ReadsModels.java", source));
  }
}
