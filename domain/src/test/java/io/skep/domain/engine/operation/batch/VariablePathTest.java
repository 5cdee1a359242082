package io.skep.domain.engine.operation.batch;

import static io.skep.domain.engine.EngineFixture.json;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.skep.domain.Seeds;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class VariablePathTest {
  private static final List<String> NAMES = List.of("a", "zip code", "größe", "0", "a.b", "[1]");

  @Test
  void shouldReadThePathThatWasWritten() {
    Seeds.of(
        200,
        random -> {
          List<String> names =
              random.ints(random.nextInt(1, 5), 0, NAMES.size()).mapToObj(NAMES::get).toList();
          String text =
              names.stream()
                  .map(
                      name ->
                          name.matches(".*[.\\[].*") || random.nextBoolean()
                              ? "`" + name + "`"
                              : name)
                  .collect(joining("."));

          assertEquals(VariablePath.of(names), VariablePath.parse(text));
        });
  }

  @ParameterizedTest
  @ValueSource(strings = {"", ".", "a.", ".a", "a..b", "`a", "``", "`a`b", "a[1]", "a.b[0].c"})
  void shouldNotReadAMalformedPath(String text) {
    assertNull(VariablePath.parse(text));
  }

  private static String written(String path) {
    byte[] value =
        VariablePath.parse(path)
            .writtenIn(json("{'a':{'b':{'c':1},'d':[2],'e':null}}"), "7".getBytes(UTF_8));
    return value == null ? null : new String(value, UTF_8).replace('"', '\'');
  }

  @Test
  void shouldChangeOneMemberAndKeepTheOthersInTheirOrder() {
    assertEquals("{'b':{'c':7},'d':[2],'e':null}", written("a.b.c"));
    assertEquals("{'b':{'c':1,'x':7},'d':[2],'e':null}", written("a.b.x"));
    assertEquals("{'b':7,'d':[2],'e':null}", written("a.b"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"x.b", "a.x.c", "a.d.0", "a.e.x", "a.b.c.x"})
  void shouldEnterOnlyObjects(String path) {
    assertNull(written(path));
  }
}
