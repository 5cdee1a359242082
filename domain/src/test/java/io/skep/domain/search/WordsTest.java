package io.skep.domain.search;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WordsTest {
  @ParameterizedTest
  @CsvSource({
    "Ada MÜLLER, muller  ada, true",
    "Ada Muller, müll, true",
    "Łódź København, kobenhavn lodz, true",
    "Nguyễn, NGUYEN, true",
    "Ada Müller, ada king, false",
    "Straße, strasse, false",
    "мой, мои, false"
  })
  void shouldFindWordsInAnyOrderWithoutAccents(String text, String search, boolean isFound) {
    assertEquals(isFound, Words.areIn(text, Words.of(search)));
  }

  @Test
  void shouldFoldEachCodePointOnceAndAlikeInEveryCase() {
    for (int point = 0; point < 0x20000; point++) {
      int folded = Words.fold(point);
      assertEquals(folded, Words.fold(folded));
      assertEquals(folded, Words.fold(CaseFolding.fold(point)));
    }
  }
}
