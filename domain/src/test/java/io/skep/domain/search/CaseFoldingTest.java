package io.skep.domain.search;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.skep.domain.view.field.Operator;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CaseFoldingTest {
  @ParameterizedTest
  @CsvSource({
    "Frau MÜLLER, müller, true",
    "ΟΔΥΣΣΕΥΣ, οδυσσευς, true",
    "İSTANBUL, istanbul, true",
    "𐐀, 𐐨, true",
    "Müller, muller, false",
    "STRASSE, straße, false",
    "abc, a*c, false",
    "abc, a?c, false",
    "abc, a%c, false",
    "abc, a_c, false",
    "A*?%_C, *?%_c, true"
  })
  void shouldFindAPartInAnyCaseWithoutWildcards(String text, String part, boolean isFound) {
    assertEquals(
        isFound, ConditionCheck.compare(text, Operator.CONTAINS_IGNORING_CASE, List.of(part)));
    assertEquals(
        isFound,
        Wildcards.matches(Wildcards.containing(CaseFolding.fold(part)), CaseFolding.fold(text)));
  }

  /// The search in PostgreSQL translates only some characters, and relies on both.
  @Test
  void shouldChangeOnlyTheFirstTwoPlanesAndNothingTwice() {
    List<Integer> exceptions =
        IntStream.rangeClosed(0, Character.MAX_CODE_POINT)
            .filter(
                point ->
                    CaseFolding.fold(point)
                        != (point < 0x20000 ? CaseFolding.fold(CaseFolding.fold(point)) : point))
            .boxed()
            .toList();

    assertEquals(List.of(), exceptions);
  }
}
