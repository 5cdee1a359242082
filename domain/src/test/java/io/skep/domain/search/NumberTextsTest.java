package io.skep.domain.search;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.skep.domain.Seeds;
import io.skep.domain.json.JsonObject;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class NumberTextsTest {
  private static final List<String> DIGITS =
      List.of(
          "0",
          "1",
          "356",
          "9999999",
          "10000000",
          "9007199254740992",
          "9007199254740993",
          "1234567890123456800",
          "9223372036854775807");

  private static final List<String> ENDS =
      List.of("", "", ".0", ".000", ".5", "e0", "E-3", "0e-1", ".0E+2", "e300", "e-320");

  @Test
  void shouldGiveExactlyTheStoredTextsOfEqualNumbers() {
    Seeds.of(3, NumberTextsTest::check);
  }

  private static void check(SplittableRandom random) {
    // given
    var stored = new ArrayList<>(List.of("10000000000000000000", "1.0E19", "18446744073709551615"));
    while (stored.size() < 150) {
      String digits = DIGITS.get(random.nextInt(DIGITS.size()));
      String end = ENDS.get(random.nextInt(ENDS.size()));
      if (digits.equals("0") && end.startsWith("0")) continue;
      String json = "{\"v\":%s%s%s}".formatted(random.nextBoolean() ? "-" : "", digits, end);
      String text = new String(JsonObject.parse(json.getBytes(UTF_8)).value(0), UTF_8);
      if (!JsonMembers.isText(text)) stored.add(text);
    }

    for (String one : stored) {
      // when
      List<String> texts = NumberTexts.of(one);

      // then
      for (String other : stored) {
        boolean isEqual = new BigDecimal(one).compareTo(new BigDecimal(other)) == 0;
        assertEquals(isEqual, texts.contains(other), () -> one + " and " + other);
        assertEquals(isEqual, NumberTexts.normalized(one).equals(NumberTexts.normalized(other)));
      }
    }
  }

  @Test
  void shouldLeaveOtherValuesAsTheyAre() {
    for (String json : List.of("\"356\"", "[356]", "true", "1e999999999"))
      assertEquals(List.of(json), NumberTexts.of(json));
  }
}
