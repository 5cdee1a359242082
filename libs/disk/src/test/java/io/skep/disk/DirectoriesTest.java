package io.skep.disk;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DirectoriesTest {
  @TempDir Path directory;

  @Test
  void shouldDeleteAllThatIsInsideAndNothingElse() throws Exception {
    // given
    Path other = Files.writeString(directory.resolve("other"), "stays");
    Path tree = directory.resolve("tree");
    Files.createDirectories(tree.resolve("a/b"));
    Files.writeString(tree.resolve("a/b/file"), "goes");
    Files.createSymbolicLink(tree.resolve("a/link"), directory);

    // when
    Directories.deleteAll(tree);

    // then
    assertFalse(Files.exists(tree));
    assertEquals("stays", Files.readString(other));
  }

  @Test
  void shouldDeleteAFileAndTakeItThatThereIsNone() throws Exception {
    // given
    Path file = Files.writeString(directory.resolve("file"), "goes");

    // when
    Directories.deleteAll(file);
    Directories.deleteAll(file);

    // then
    assertFalse(Files.exists(file));
    assertTrue(Files.exists(directory));
  }
}
