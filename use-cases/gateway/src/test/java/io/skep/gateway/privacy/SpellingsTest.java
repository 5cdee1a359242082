package io.skep.gateway.privacy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.skep.domain.engine.admin.erasure.SearchedValues;
import io.skep.domain.engine.admin.erasure.SearchedValues.Match;
import java.text.Normalizer;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SpellingsTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          अमित            | अमित                          | WORD
          अमित            | अमिताभ                        | PART
          Andr            | Andr\\u00e9                   | PART
          Andr            | Andr%C3%A9                    | PART
          1042            | -1042                         | PART
          1042            | {"n":1042.0}                  | WORD
          1042            | 1042.05                       | PART
          12345678        | [1.2345678E7]                 | WORD
          1.2345678E7     | 12345678                      | WORD
          1042.50         | 1042.5                        | WORD
          42.0            | 42                            | NONE
          4711e3          | 4711000                       | NONE
          01042           | 1042                          | NONE
          Jörg Weiß       | {"n":"J\\u00f6rg Wei\\u00df"} | WORD
          Jörg Weiß       | J\\\\u00F6rg Wei\\\\u00DF     | WORD
          Jörg Weiß       | ?n=J%C3%B6rg+Wei%C3%9F&a=1    | WORD
          ada@example.com | ?to=ada%40example.com         | WORD
          李明            | "李明"                        | WORD
          """)
  void shouldKnowOtherScriptsAndEncodings(String value, String text, Match expected) {
    assertNull(SearchedValues.problemOf(value));
    assertEquals(expected, spellingsOf(value).in(text));
  }

  @Test
  void shouldTakeADecomposedAccentAsAPartOfItsLetter() {
    String decomposed = Normalizer.normalize("René", Normalizer.Form.NFD);

    assertEquals(Match.PART, spellingsOf("Rene").in(decomposed));
    assertEquals(Match.WORD, spellingsOf("René").in(decomposed));
  }

  private static SearchedValues spellingsOf(String value) {
    return Spellings.of(new SearchedValues(List.of(value)));
  }
}
