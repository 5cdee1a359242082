package io.skep.domain.engine.admin.erasure;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.Seeds;
import io.skep.domain.engine.admin.erasure.SearchedValues.Match;
import io.skep.domain.json.Json;
import java.util.Base64;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SearchedValuesTest {
  private final SearchedValues values = new SearchedValues(List.of("ada@example.com", "1042"));

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ada@example.com                  | WORD
          Write to ada@example.com.        | WORD
          {"to":["<ada@example.com>"]}     | WORD
          "Hello\\nada@example.com"        | WORD
          {"id":1042}                      | WORD
          nada@example.com ada@example.com | WORD
          nada@example.com                 | PART
          de.ada@example.com               | PART
          ada@example.com.au               | PART
          éada@example.com                 | PART
          A-1042                           | PART
          1042.5                           | PART
          Ada@example.com                  | NONE
          """)
  void shouldDistinguishAWholeWordFromASubstring(String text, Match expected) {
    assertEquals(expected, values.in(text));
  }

  @Test
  void shouldMatchTheSameInATextAndInItsJson() {
    Seeds.of(
        2_000,
        random -> {
          String text = noise(random) + "1042" + noise(random);
          var json = new StringBuilder();
          Json.appendQuoted(json, text);
          assertEquals(values.in(text), values.in(json.toString()), text);
        });
  }

  @Test
  void shouldMatchTheSameInATextAndInItsBase64() {
    Seeds.of(
        2_000,
        random -> {
          String text = noise(random) + "1042" + noise(random);
          String encoded = Base64.getEncoder().encodeToString(text.getBytes(UTF_8));
          for (String form : List.of("%s", "{\"content\":\"%s\"}", "\"\\\"%s\\\"\""))
            assertEquals(values.in(text), values.in(form.replace("%s", encoded)), text);
          assertTrue(Base64Texts.fragments("1042").stream().anyMatch(encoded::contains), text);
        });
  }

  private static String noise(SplittableRandom random) {
    String alphabet = "an7é .-_\"\n\t,:{";
    var text = new StringBuilder();
    for (int i = random.nextInt(4); i > 0; i--)
      text.append(alphabet.charAt(random.nextInt(alphabet.length())));
    return text.toString();
  }

  @Test
  void shouldRefuseValuesThatCannotBeFoundReliably() {
    for (String value :
        List.of("ada", "x".repeat(257), " ada king", "ada \"k\"", "a\\da", "ada\nking"))
      assertNotNull(SearchedValues.problemOf(value), value);
    assertNull(SearchedValues.problemOf("Zoë O'Neil"));
  }
}
