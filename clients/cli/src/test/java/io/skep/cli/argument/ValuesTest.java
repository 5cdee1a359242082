package io.skep.cli.argument;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.api.Json;
import io.skep.cli.FakeApi;
import io.skep.cli.FakeApi.Result;
import io.skep.cli.Terminal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Variables as people type and save them.
class ValuesTest {
  private final FakeApi api = new FakeApi();

  ValuesTest() throws IOException {}

  @AfterEach
  void stop() {
    api.close();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          {"a":1,}     | line 1, column 8: there is a comma too many
          [1,2,]       | line 1, column 6: there is a comma too many
          {"a":1       | line 1, column 7: it ends too early
          {"a":Ada}    | a text needs double quotes
          {'a':1}      | line 1, column 2:
          {"a":NaN}    | Non-standard token 'NaN'. If
          {"a":1} {}   | line 1, column 9: more follows after its end
          [1} | line 1, column 3: Unexpected close marker '}': expected ']'. If
          """)
  void shouldRefuseABrokenValueWithItsPlace(String value, String words) {
    // when
    Result result = api.type("set", "5", "-s", "order=" + value);

    // then
    assertEquals(Terminal.MISUSED, result.code());
    assertTrue(result.err().contains(words), result.err());
    assertTrue(result.err().contains("--set-text order="), result.err());
    assertEquals(List.of(), api.requests);
  }

  @Test
  void shouldSetATextThatLooksLikeJsonOnPurpose() throws IOException {
    api.type("set", "5", "--set-text", "note=[urgent] call", "--set-text", "zip=8001", "-s", "e=");

    assertEquals(
        "{\"e\":\"\",\"note\":\"[urgent] call\",\"zip\":\"8001\"}",
        api.requests.getFirst().json().path("variables").toString());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {~"password": "secret",~} | it is broken at line 3, column 1: there is a comma too many
          {~"password": secret~}    | it is broken at line 2
          ["secret"]                | it is a JSON array
          ~                         | it is empty
          """)
  void shouldNameABrokenFileAndNotPrintIt(String lines, String words, @TempDir Path folder)
      throws IOException {
    // given
    Path file = Files.writeString(folder.resolve("order.json"), lines.replace("~", "\r\n"));

    // when
    Result result = api.type("start", "order", "-v", "@" + file);

    // then
    assertEquals(Terminal.MISUSED, result.code());
    assertTrue(result.err().contains("'" + file + "', but " + words), result.err());
    assertFalse(result.err().contains("secret"), result.err());
  }

  @Test
  void shouldShowControlCharactersInErrorsAndJson() throws IOException {
    // given
    String text = "\\u001b[2J\\u009b2J\\u202e\\udb40\\udc01";
    api.refuses("POST /v2/process-instances", 400, text);
    api.answers("POST /v2/jobs/search", "{\"a\":\"%s\"}".formatted(text));

    // when
    String error = api.type("start", "order").err();
    String json = api.type("jobs", "--json").out();

    // then
    assertEquals(text + "\n", error);
    assertTrue(json.matches("[ -~\n]*"), json);
    assertEquals(
        Json.MAPPER.readTree("{\"a\":\"%s\"}".formatted(text)), Json.MAPPER.readTree(json));
  }
}
