package io.skep.adapter.raft.snapshot;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.state.Manifest;
import io.skep.state.SnapshotName;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class SentSnapshotTest {
  private final SentSnapshot snapshot =
      new SentSnapshot(
          1,
          new Manifest(new UUID(1, 2), new SnapshotName(3, 4), new byte[0], List.of()),
          Path.of("somewhere"));

  @Test
  void shouldSendTheManifestLast() {
    assertEquals(Path.of("somewhere", "snapshot.3_4"), snapshot.getFiles().getLast().getPath());
    assertEquals(3, snapshot.getTerm());
    assertEquals(4, snapshot.getIndex());
  }

  @Test
  void shouldRetainABoundedLogOnlyDuringASlowTransfer() {
    snapshot.getFiles();
    assertFalse(snapshot.retainsLog(System.nanoTime()));

    snapshot.retainLog();
    long now = System.nanoTime();
    snapshot.logged(512 << 20);
    assertTrue(snapshot.retainsLog(now));
    assertFalse(snapshot.retainsLog(now + Duration.ofSeconds(121).toNanos()));

    snapshot.logged(1);
    assertFalse(snapshot.retainsLog(now));
  }

  @Test
  void shouldBeNeededAsLongAsPiecesOfItAreRead() {
    // given
    assertFalse(snapshot.isNeeded(System.nanoTime()));

    // when
    snapshot.getFiles();

    // then
    long now = System.nanoTime();
    assertTrue(snapshot.isNeeded(now + Duration.ofSeconds(110).toNanos()));
    assertFalse(snapshot.isNeeded(now + Duration.ofSeconds(121).toNanos()));
  }
}
