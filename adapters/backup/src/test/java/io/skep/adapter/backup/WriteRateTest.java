package io.skep.adapter.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Google Cloud Storage and R2 allow one write a second for each name.
class WriteRateTest {
  @TempDir Path directory;

  @Test
  void shouldNotBeatBeforeTheFirstPeriodHasPassed() {
    // given
    var beats = new AtomicInteger();

    // when
    new Heartbeat(beats::incrementAndGet).close();

    // then
    assertEquals(0, beats.get());
  }

  @Test
  @Tag("slow")
  void shouldCompleteABackupWhoseWritesAreRefusedMoreOftenThanTheClientRetries()
      throws IOException {
    try (var store = new StoreFixture(StoreFixture.Kind.S3, directory)) {
      // given
      var refusals = new AtomicInteger(5);
      String manifest = "PUT " + Descriptions.manifestName(1, 1);
      store.service.throttles =
          request -> request.equals(manifest) && refusals.getAndDecrement() > 0;

      // when
      store.take(1, "state");

      // then
      assertTrue(store.backups.find(1).isComplete());
      assertTrue(refusals.get() < 0);
    }
  }
}
