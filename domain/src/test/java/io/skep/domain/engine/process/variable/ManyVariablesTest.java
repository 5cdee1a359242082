package io.skep.domain.engine.process.variable;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.skep.domain.json.Json;
import io.skep.domain.json.JsonObject;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// More variables than a request may have, as older logs hold them.
class ManyVariablesTest {
  private static final int COUNT = JsonObject.MANY + 5;

  private static JsonObject many(String more) {
    String members =
        IntStream.range(0, COUNT).mapToObj(i -> " 'ä\\n" + i + "' : " + i).collect(joining(","));
    return JsonObject.parse(("{" + members + more + "}").getBytes(UTF_8));
  }

  @Test
  void shouldReadNamesFromTheTextAndLetTheLastOfTwoCount() {
    // when
    JsonObject document = many(",\"ä\\n7\":true");

    // then
    assertEquals(COUNT, document.size());
    for (int i = 0; i < COUNT; i++) assertEquals("ä\n" + i, document.name(i));
    assertEquals("true", new String(document.value(document.indexOf("ä\n7")), UTF_8));
  }

  @Test
  void shouldFindAndChangeThemInAScopeThatHasOthers() {
    // given
    JsonObject document = many("");
    var scope = new VariableScope();
    scope.add(1, "first", Json.nullValue());

    // when: one is left out, as if it had been there
    for (int i = 0; i < COUNT; i++) if (i != 3) scope.add(2 + i, document, i);
    scope.set(scope.indexOf("ä\n9"), Json.quote("new"));

    // then
    assertEquals(-1, scope.indexOf("ä\n3"));
    for (int i = 4; i < COUNT; i++) {
      int at = scope.indexOf("ä\n" + i);
      assertEquals(2 + i, scope.key(at));
      assertEquals(i == 9 ? "\"new\"" : "" + i, new String(scope.value(at), UTF_8));
    }
  }
}
