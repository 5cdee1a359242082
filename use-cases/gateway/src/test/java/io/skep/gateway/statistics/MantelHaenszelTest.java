package io.skep.gateway.statistics;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MantelHaenszelTest {
  /// The expected values are sums of binomial coefficients, computed with whole numbers.
  @ParameterizedTest
  @CsvSource({
    "4, 4, 0, 4, 0.01429",
    "3, 4, 1, 4, 0.2429",
    "0, 10, 5, 10, 1",
    "9, 100, 0, 100, 0.001618",
    "15, 50, 100, 950, 0.0002297",
    "1070, 2000, 980, 2000, 0.002433",
    "2640, 5000, 2500, 5000, 0.002708"
  })
  void shouldAgreeWithFishersTest(long hits1, long all1, long hits2, long all2, double expected) {
    var test = new MantelHaenszel();

    test.add(hits1, all1, hits2, all2);

    assertEquals(expected, test.chance(), expected / 50);
  }

  @Test
  void shouldAddTheEvidenceOfStrata() {
    var test = new MantelHaenszel();

    for (int i = 0; i < 10; i++) test.add(1, 1, 0, 1);
    test.add(50, 50, 3, 3);
    test.add(7, 9, 0, 0);

    assertEquals(1 / 1024.0, test.chance(), 1e-12);
  }
}
