package io.skep.adapter.rest.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.http.Problem;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class JsonBodyTest {

  private static JsonBody body(String text) {
    return JsonBody.parse(text.getBytes(UTF_8));
  }

  @Test
  void shouldTakeNoBodyForAnObjectWithoutFields() {
    // when
    JsonBody body = body("");

    // then
    assertNull(body.text("name"));
    body.refuseRest();
  }

  @ParameterizedTest
  @ValueSource(strings = {"[]", "7", "{\"a\":", "nope"})
  void shouldRefuseWhatIsNoObject(String text) {
    var problem = assertThrows(Problem.class, () -> body(text));

    assertEquals(400, problem.status());
    assertEquals("Bad Request", problem.title());
  }

  @Test
  void shouldRefuseMembersAfterTheClosingBrace() {
    var problem = assertThrows(Problem.class, () -> body("{\"variables\":{}},\"tenantId\":\"a\"}"));

    assertEquals(400, problem.status());
    assertTrue(problem.detail().contains("no members after the closing brace"), problem.detail());
    assertEquals("a", body("{\"tenantId\":\"a\"}}\n").text("tenantId"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"{\"k\":2251799813685249}", "{\"k\":\"2251799813685249\"}"})
  void shouldTakeKeysAsTextsAndAsNumbers(String text) {
    assertEquals(2251799813685249L, body(text).key("k", -1));
  }

  @Test
  void shouldTakeNullAndEmptyListsForNotGiven() {
    // when
    JsonBody body = body("{\"name\":null,\"tags\":[],\"instructions\":[]}");

    // then
    assertFalse(body.has("name"));
    assertEquals(List.of(), body.texts("tags"));
    assertEquals(List.of(), body.children("instructions"));
  }

  @Test
  void shouldNameTheFieldOfAnotherType() {
    // given
    JsonBody filter = body("{\"filter\":{\"retries\":\"many\"}}").child("filter");

    // when
    var problem = assertThrows(Problem.class, () -> filter.number("retries", 0));

    // then
    assertTrue(problem.detail().startsWith("Request property [filter.retries] cannot be parsed"));
  }

  @Test
  void shouldNameAnUnknownField() {
    // given
    JsonBody body = body("{\"items\":[{\"id\":\"a\"},{\"id\":\"b\",\"idd\":\"c\"}]}");
    body.children("items").forEach(item -> item.text("id"));

    // when
    var problem = assertThrows(Problem.class, body::refuseRest);

    // then
    assertTrue(problem.detail().startsWith("Request property [items[1].idd] cannot be parsed"));
  }

  @Test
  void shouldLeaveTheNamesOfVariablesToTheUser() {
    // given
    JsonBody body = body("{\"variables\":{\"any\":{\"thing\":[1.50]}}}");

    // when
    var variables = body.object("variables");

    // then
    assertEquals("{\"any\":{\"thing\":[1.5]}}", variables.toString());
    body.refuseRest();
  }

  @Test
  void shouldRefuseNumbersThatDoNotFit() {
    assertThrows(Problem.class, () -> body("{\"n\":3000000000}").smallNumber("n", 0));
    assertThrows(Problem.class, () -> body("{\"n\":1.5}").number("n", 0));
  }
}
