package io.skep.adapter.config;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.Seeds;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// No key of a configuration for Camunda is passed over, and no secret is shown.
@Tag("slow")
class CamundaExamplesTest {
  private static final String SECRET = "hush";

  @TempDir Path directory;

  record Line(String verdict, String key, String value) {}

  record Example(String title, Role role, Way way, List<Line> lines) {
    Map<String, String> accepted() {
      var values = new LinkedHashMap<String, String>();
      for (Line line : lines) if (!line.verdict.equals("refused")) values.put(line.key, line.value);
      return values;
    }

    @Override
    public String toString() {
      return title + " by " + way;
    }
  }

  static List<Example> examples() throws IOException {
    var examples = new ArrayList<Example>();
    try (var in = CamundaExamplesTest.class.getResourceAsStream("camunda-examples.txt")) {
      var lines = new ArrayList<Line>();
      for (String text : new String(in.readAllBytes(), UTF_8).lines().toList()) {
        if (text.startsWith("==")) {
          String[] parts = text.split(" ", 3);
          lines = new ArrayList<>();
          for (Way way : Way.values())
            examples.add(new Example(parts[2], Role.valueOf(parts[1]), way, lines));
        } else if (!text.isBlank() && !text.startsWith("#")) {
          String[] parts = text.split("[ =]", 3);
          lines.add(new Line(parts[0], parts[1], parts[2]));
        }
      }
    }
    return examples;
  }

  @ParameterizedTest
  @MethodSource("examples")
  void shouldTakeWarnAboutOrRefuseEachKey(Example example) {
    // when
    Way way = example.way();
    Configuration configuration = given(way, example.accepted()).load(example.role());

    // then
    for (Line line : example.lines()) {
      String verdict;
      if (line.verdict().equals("refused")) {
        var values = example.accepted();
        values.put(line.key(), line.value());
        String problem = given(way, values).problem(example.role());
        assertFalse(problem.contains(SECRET), problem);
        verdict = problem.contains(way.spell(line.key())) ? "refused" : problem;
      } else if (configuration.warnings().toString().contains(way.spell(line.key()))) {
        verdict = "warned";
      } else {
        verdict = isSet(configuration, line.key()) ? "taken" : "moot";
      }
      assertEquals(line.verdict(), verdict, line.key());
    }
    String shown = configuration.warnings() + " " + configuration.lines();
    assertFalse(shown.contains(SECRET), shown);
  }

  @Test
  void shouldAccountForAnyKeyBelowThePrefixes() {
    Catalogue catalogue = Catalogue.of(Role.BROKER);
    List<String> names =
        Lists.concat(catalogue.names(), catalogue.known().stream().map(KnownKey::name).toList())
            .stream()
            // Names below "connector." are those of Camunda's runtime, of which only some are read.
            .filter(name -> !name.startsWith("skep.") && !name.startsWith("connector."))
            .toList();
    List<String> words = List.of("password", "enabled", "ssl", "limit", "0", "security", "x");
    Seeds.of(
        150,
        random -> {
          // given: the beginning of a name that exists, and some other word
          List<String> parts = List.of(names.get(random.nextInt(names.size())).split("\\."));
          String word = words.get(random.nextInt(words.size()));
          String name =
              String.join(".", parts.subList(0, 1 + random.nextInt(parts.size())))
                      .replace("*", "any")
                  + "."
                  + word;
          Way way = List.of(Way.values()).get(random.nextInt(Way.values().length));
          // A client's variables are no keys.
          if (way == Way.VARIABLE && name.contains(".client.")) return;
          // As a variable it is the key key-store-password.
          if (way == Way.VARIABLE && name.endsWith(".ssl.key-store.password")) return;
          Key<?> key = catalogue.key(Paths.ofName(name));

          // when
          String said;
          try {
            Configuration configuration = given(way, Map.of(name, SECRET)).broker();
            if (isSet(configuration, name)) return;
            said = configuration.warnings().toString();
          } catch (ConfigurationException e) {
            if (key != null) return;
            said = e.problems().toString();
          }

          // then
          assertTrue(said.contains(way.spell(name)), name + " by " + way + ": " + said);
          assertFalse(word.equals("password") && said.contains(SECRET), said);
        });
  }

  private static boolean isSet(Configuration configuration, String name) {
    Catalogue fixed = Catalogue.of(configuration.role());
    var entries = new LinkedHashMap<String, List<String>>();
    fixed.groups().forEach(group -> entries.put(group.name(), configuration.entries(group)));
    Key<?> key = fixed.with(entries).key(Paths.ofName(name));
    return key != null && configuration.isSet(key);
  }

  private Given given(Way way, Map<String, String> values) {
    return way.set(new Given(directory), values);
  }
}
