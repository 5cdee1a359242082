package io.skep.adapter.history;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WriterShareTest {
  @ParameterizedTest
  @CsvSource({"0, 4000", "32, 4000", "48, 6000", "64, 8000", "1000, 8000"})
  void shouldWriteLessOftenWithManyPartitions(int partitions, long gatherMs) {
    assertEquals(gatherMs, new WriterShare(partitions).gatherMs());
  }

  @Test
  void shouldDivideTheMemoryAmongThePartitions() {
    assertEquals(new WriterShare(1).heldBytes() / 16, new WriterShare(16).heldBytes());
  }
}
