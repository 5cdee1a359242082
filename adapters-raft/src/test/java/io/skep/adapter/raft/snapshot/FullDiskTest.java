package io.skep.adapter.raft.snapshot;

import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.disk.FullDisk;
import io.skep.port.out.LogException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FullDiskTest {
  @TempDir Path directory;

  @Test
  void shouldSayWhereThereIsNoSpaceAndWhatToDo() {
    // given
    var failure = new UncheckedIOException(new IOException("No space left on device"));

    // when
    String running = FullDisk.explain(failure, directory).getMessage();
    String opening = LostState.cannotOpen(directory, 3, failure).getMessage();

    // then
    for (String message : new String[] {running, opening}) {
      assertTrue(message.contains(directory.toString()), message);
      assertTrue(message.contains("free some space"), message);
      assertTrue(!message.contains("remove"), message);
    }
  }

  @Test
  void shouldLeaveOtherFailuresAlone() {
    // given
    var failure = new IOException("Input/output error");

    // when, then
    assertSame(failure, FullDisk.explain(failure, directory));
    assertInstanceOf(LogException.class, LostState.cannotOpen(directory, 3, failure));
  }
}
