package io.skep.devtools.dev;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

class FolderWatchTest {
  @TempDir Path parent;

  @Test
  @Timeout(60)
  void shouldSayWhyTheFolderCannotBeListedUntilItCan() throws Exception {
    // given
    Path folder = Files.createDirectory(parent.resolve("models"));
    Path model = Files.createFile(folder.resolve("a.bpmn"));
    var watch = new FolderWatch(folder, _ -> true);

    // when
    Path moved = Files.move(folder, parent.resolve("moved"));
    watch.awaitChange();
    String problem = watch.problem();
    Files.move(moved, folder);
    List<Path> changed = watch.awaitChange();

    // then
    assertTrue(problem.startsWith("Cannot read '" + folder + "': "), problem);
    assertEquals(List.of(model), changed);
    assertNull(watch.problem());
  }
}
