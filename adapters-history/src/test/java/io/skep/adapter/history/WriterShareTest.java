package io.skep.adapter.history;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WriterShareTest {
  @ParameterizedTest
  @CsvSource({
    "0, 1000, 1024, 8192",
    "8, 1000, 1024, 8192",
    "16, 2000, 512, 4096",
    "64, 8000, 128, 1024",
    "1000, 8000, 128, 1024"
  })
  void shouldDivideWhatABrokerSpendsAmongItsPartitions(
      int partitions, long gatherMs, long littleKb, int cacheKb) {
    var share = new WriterShare(partitions);

    assertEquals(gatherMs, share.gatherLittleMs());
    assertEquals(littleKb << 10, share.littleBytes());
    assertEquals(cacheKb, share.cacheKb());
  }
}
