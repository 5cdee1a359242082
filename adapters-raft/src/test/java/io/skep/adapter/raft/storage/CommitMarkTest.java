package io.skep.adapter.raft.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.skep.domain.cluster.admission.CommitPoint;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CommitMarkTest {
  @TempDir Path directory;

  @Test
  void shouldKeepTheHighestPoint() {
    var mark = new CommitMark(directory);

    mark.raise(new CommitPoint(3, 70));
    mark.raise(new CommitPoint(2, 5));

    assertEquals(new CommitPoint(3, 70), new CommitMark(directory).point());
  }

  @Test
  void shouldIgnoreEveryTornOrDamagedFile() throws IOException {
    new CommitMark(directory).raise(new CommitPoint(3, 70));
    Path file = directory.resolve("committed");
    byte[] whole = Files.readAllBytes(file);

    for (int at = 0; at < whole.length; at++) {
      Files.write(file, Arrays.copyOf(whole, at));
      assertEquals(CommitPoint.NONE, new CommitMark(directory).point());

      byte[] damaged = whole.clone();
      damaged[at] ^= 1;
      Files.write(file, damaged);
      assertEquals(CommitPoint.NONE, new CommitMark(directory).point());
    }
  }
}
