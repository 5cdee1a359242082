package io.skep.adapter.export.host;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class StoredExporterStatesTest {

  @Test
  void shouldReadAFileWithAPurgeAndAClock() throws Exception {
    // given
    var file = getClass().getResource("../exporters-of-3efeb5f0/" + ExporterStates.FILE);

    // when
    var states = ExporterStates.open(Path.of(file.toURI()));

    // then
    assertEquals(40, states.position("audit"));
    assertEquals(42, states.purgedAt("audit"));
    assertEquals(Instant.ofEpochMilli(1_780_000_000_000L), states.now());
  }
}
