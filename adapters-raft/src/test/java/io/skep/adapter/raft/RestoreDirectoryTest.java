package io.skep.adapter.raft;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.skep.port.out.LogException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Leaves a directory as a kill during [RestoreDirectory#publish] does.
class RestoreDirectoryTest {
  @TempDir Path data;

  /// @param name of each file, and its content
  private RestoreDirectory prepare(String name) throws IOException {
    var directory = new RestoreDirectory(data);
    directory.beginRestore();
    directory.clear();
    for (Path parent :
        List.of(
            directory.unfinished().resolve("partitions"),
            directory.added().resolve("history"),
            directory.added().resolve("records")))
      Files.writeString(Files.createDirectories(parent).resolve(name), name);
    return directory;
  }

  private void publishUntil(RestoreDirectory directory, int count) throws Throwable {
    Path unfinished = directory.unfinished();
    List<Executable> steps =
        List.of(
            () -> Files.writeString(unfinished.resolve("placed"), "history\nrecords"),
            () -> Files.move(directory.added().resolve("history"), data.resolve("history")),
            () -> Files.move(directory.added().resolve("records"), data.resolve("records")),
            () -> Files.delete(directory.added()),
            () -> Files.move(unfinished, directory.logs()));
    for (Executable step : steps.subList(0, count)) step.execute();
  }

  private Map<String, String> files() throws IOException {
    var files = new TreeMap<String, String>();
    try (Stream<Path> all = Files.walk(data)) {
      for (Path file : all.filter(Files::isRegularFile).toList())
        files.put(data.relativize(file).toString(), Files.readString(file));
    }
    return files;
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2, 3, 4})
  void shouldRefuseToStartAndRestoreAgainAfterAKill(int steps) throws Throwable {
    // given
    RestoreDirectory directory = prepare("a");
    publishUntil(directory, steps);
    assertThrows(LogException.class, directory::refuseUnfinishedRestore);

    // when
    prepare("b").publish();

    // then
    assertFalse(directory.hasUnfinishedRestore());
    assertEquals(Map.of("history/b", "b", "records/b", "b", "raft/partitions/b", "b"), files());
  }

  @Test
  void shouldBeCompleteOnceTheLogsAreInPlace() throws Throwable {
    // given
    RestoreDirectory directory = prepare("a");

    // when
    publishUntil(directory, 5);

    // then
    directory.refuseUnfinishedRestore();
    assertFalse(directory.isUnused());
    assertThrows(LogException.class, directory::beginRestore);
    assertEquals("a", files().get("history/a"));
  }
}
