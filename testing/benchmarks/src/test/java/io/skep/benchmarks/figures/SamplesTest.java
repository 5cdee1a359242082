package io.skep.benchmarks.figures;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class SamplesTest {
  @Test
  void shouldPrintMedianAndRangeWithTwoDigits() {
    assertEquals("11,000 (9,400 to 27,000)", samples(26_800, 9_412, 10_700).toString());
    assertEquals("2.5 (1 to 4)", samples(4, 1).toString());
    assertEquals("0.046", samples(0.0456).toString());
  }

  @Test
  void shouldCompareValuesOfTheSameRound() {
    // given the ratio of the medians would be 0.4
    Samples base = samples(100, 1_000, 500);
    Samples other = samples(90, 800, 200);

    // when, then
    assertEquals("0.8 (0.4 to 0.9)", other.relativeTo(base).toString());
  }

  private static Samples samples(double... values) {
    var samples = new Samples();
    for (double value : values) samples.add(value);
    return samples;
  }
}
