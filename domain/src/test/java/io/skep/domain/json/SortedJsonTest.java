package io.skep.domain.json;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class SortedJsonTest {
  private static JsonObject json(String text) {
    return JsonObject.parse(text.replace('\'', '"').getBytes(UTF_8));
  }

  @Test
  void shouldSortMembersAtAnyLevelAndKeepTheOrderOfArrays() {
    assertEquals(
        json("{'a':{},'b':[2,[],{'x':'],','y':[{'m':null,'n':1}]},1],'ä':'[1]'}"),
        SortedJson.of(json("{'ä':'[1]','b':[2,[],{'y':[{'n':1,'m':null}],'x':'],'},1],'a':{}}")));
  }

  @Test
  void shouldKeepVeryDeepValuesAsTheyAre() {
    JsonObject deep = json("{'a':" + "[".repeat(900) + "{'z':1,'y':2}" + "]".repeat(900) + "}");

    assertEquals(deep, SortedJson.of(deep));
  }
}
