package io.skep.converter.juel;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.Seeds;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class JuelParserTest {
  private static final List<String> TOKENS =
      List.of(
          "a b notes 1 2.5 'x' \"}\" ' null true . . , ( ) ( ) [ ] ? : + - * / % ! not empty and || == < ge = & } size"
              .split(" "));

  private static boolean parses(String source) {
    try {
      JuelParser.parse(source);
      return true;
    } catch (UntranslatableException _) {
      return false;
    }
  }

  @Test
  void shouldTakeWhatJuelTakesAndNothingElse() {
    Seeds.of(
        Integer.getInteger("seeds", 3_000),
        random -> {
          // given
          var source = new StringBuilder("${");
          for (int i = random.nextInt(1, 7); i > 0; i--)
            source.append(TOKENS.get(random.nextInt(TOKENS.size()))).append(' ');
          String juel = source + "}";

          // then
          if (Languages.isJuel(juel) != parses(juel)) assertTrue(isKnownDifference(juel), juel);
        });
  }

  /// JUEL looks functions up while it parses, and so refuses any here. Nor does it take its own
  /// words for the names of members.
  private static boolean isKnownDifference(String juel) {
    return juel.matches(".*((a|b|notes|size) \\(|\\. (null|true|not|empty|and|ge) ).*")
        && parses(juel);
  }

  @Test
  void shouldRefuseDamagedExpressionsWithAReason() {
    Seeds.of(
        Integer.getInteger("seeds", 1_000),
        random -> {
          // given
          var source = new StringBuilder(new DrawnJuel(random, false).expression());
          int at = random.nextInt(source.length());
          source.replace(at, at + random.nextInt(3), TOKENS.get(random.nextInt(TOKENS.size())));

          // when
          try {
            Translator.translate(JuelParser.parse(source.toString()), Map.of());
          } catch (UntranslatableException e) {
            // then
            assertTrue(e.getMessage().length() > 10, source::toString);
          }
        });
  }

  @Test
  void shouldNameThePlaceOfAFault() {
    // when
    var failure = assertThrows(UntranslatableException.class, () -> JuelParser.parse("${a == }"));

    // then
    assertEquals(
        "it is not valid JUEL (expected a name or a value at character 8)", failure.getMessage());
  }

  @Test
  void shouldRefuseWhatWouldOverflowTheStack() {
    for (String part : List.of("(", "!", "a.", "a+", "a?b:"))
      assertThrows(
          UntranslatableException.class, () -> JuelParser.parse("${" + part.repeat(50_000) + "a}"));
  }
}
