package io.skep.cli.argument;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ModelFolderTest {
  @TempDir Path folder;

  @Test
  void shouldSkipABuildDirectoryOnlyInAGradleProject() throws IOException {
    // given
    create("app/build.gradle.kts");
    Path source = create("app/src/main/resources/order.bpmn");
    Path copy = create("app/build/resources/main/order.bpmn");
    Path own = create("processes/build/house.bpmn");

    // when
    List<Path> found = ModelFolder.find(folder, ModelFolder::isModel, null);
    List<Path> named = ModelFolder.find(folder.resolve("app/build"), ModelFolder::isModel, null);

    // then
    assertEquals(List.of(source, own), found);
    assertEquals(List.of(copy), named);
  }

  private Path create(String name) throws IOException {
    Files.createDirectories(folder.resolve(name).getParent());
    return Files.createFile(folder.resolve(name));
  }
}
