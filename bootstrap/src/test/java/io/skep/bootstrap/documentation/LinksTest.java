package io.skep.bootstrap.documentation;

import static java.util.stream.Collectors.toSet;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// The documentation's links lead somewhere, and its lists of pages are whole.
class LinksTest {
  private static final Path ROOT = Path.of("..").toAbsolutePath().normalize();
  private static final Path DECISIONS = ROOT.resolve("docs/internals/adr");
  private static final List<String> PARTS =
      List.of(
          "start", "model", "develop", "operate", "secure", "migrate", "reference", "internals");
  private static final Pattern LINK = Pattern.compile("]\\(([^)\\s]+)\\)");
  private static final Pattern GUIDE = Pattern.compile("guide: '([^']*)'");
  private static final Pattern CODE =
      Pattern.compile("^```.*?^```$", Pattern.MULTILINE | Pattern.DOTALL);
  private static final Pattern HEADING = Pattern.compile("^#+ +(.+)$", Pattern.MULTILINE);

  @Test
  void shouldLeadToFilesAndHeadingsThatExist() throws IOException {
    // given
    var broken = new ArrayList<String>();
    int count = 0;

    // when
    for (Path page : pages()) {
      for (String link : linksOf(page)) {
        if (link.contains("://")) continue;
        count++;
        if (!leadsSomewhere(page, link)) broken.add(ROOT.relativize(page) + ": " + link);
      }
    }

    // then
    assertEquals(List.of(), broken);
    assertTrue(count > 50, "Expected more than 50 links, but found " + count);
  }

  @Test
  void shouldListEveryPageAndEveryDecision() throws IOException {
    for (String name : PARTS) {
      Path part = ROOT.resolve("docs").resolve(name);
      assertEquals(filesIn(part), linkedFrom(part.resolve("README.md"), part), name);
    }
    assertEquals(filesIn(DECISIONS), linkedFrom(DECISIONS.resolve("README.md"), DECISIONS));
  }

  @Test
  void shouldHaveTheGuidesThatTheConsoleLinksTo() throws IOException {
    // given
    String routes = Files.readString(ROOT.resolve("clients/console/src/app/routes.ts"));

    // when
    List<String> guides =
        GUIDE.matcher(routes).results().map(guide -> "docs/" + guide.group(1) + ".md").toList();

    // then
    assertTrue(guides.contains("docs/develop/editor.md"), guides::toString);
    assertEquals(
        List.of(), guides.stream().filter(guide -> !Files.exists(ROOT.resolve(guide))).toList());
  }

  private static List<Path> pages() throws IOException {
    try (var documentation = Files.walk(ROOT.resolve("docs"))) {
      return Stream.concat(
              Stream.of("README.md", "CHANGELOG.md", "CONTRIBUTING.md", "SECURITY.md")
                  .map(ROOT::resolve),
              documentation.filter(file -> file.toString().endsWith(".md")))
          .toList();
    }
  }

  private static Set<Path> filesIn(Path folder) throws IOException {
    try (var files = Files.list(folder)) {
      return files
          .filter(file -> file.toString().endsWith(".md") && !file.endsWith("README.md"))
          .collect(toSet());
    }
  }

  private static Set<Path> linkedFrom(Path page, Path folder) throws IOException {
    return linksOf(page).stream()
        .filter(link -> !link.contains("://"))
        .map(link -> target(page, link))
        .filter(file -> folder.equals(file.getParent()))
        .collect(toSet());
  }

  private static List<String> linksOf(Path page) throws IOException {
    String text = CODE.matcher(Files.readString(page)).replaceAll("");
    return LINK.matcher(text).results().map(link -> link.group(1)).toList();
  }

  private static Path target(Path page, String link) {
    String file = link.replaceFirst("#.*", "");
    return file.isEmpty() ? page : page.resolveSibling(file).normalize();
  }

  private static boolean leadsSomewhere(Path page, String link) throws IOException {
    Path target = target(page, link);
    if (!Files.exists(target)) return false;
    int hash = link.indexOf('#');
    return hash < 0 || anchorsOf(target).contains(link.substring(hash + 1));
  }

  /// As GitHub and most other renderers name headings: in lower case, without punctuation, and with
  /// hyphens for spaces.
  private static Set<String> anchorsOf(Path page) throws IOException {
    String text = CODE.matcher(Files.readString(page)).replaceAll("");
    return HEADING
        .matcher(text)
        .results()
        .map(heading -> heading.group(1).toLowerCase(Locale.ROOT))
        .map(heading -> heading.replaceAll("[^\\p{L}\\p{N} _-]", "").replace(' ', '-'))
        .collect(toSet());
  }
}
