package io.skep.adapter.history.store;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NativeLibraryTest {
  @Test
  void shouldDeleteCopiesOfEarlierStartsAndNothingElse(@TempDir Path directory) throws IOException {
    String copy = "sqlite-3.54.1.0-5f0c7f0e-8a34-4a8e-9d0b-1c2d3e4f5a6b-libsqlitejdbc.so";
    for (String name : List.of(copy, copy + ".lck", "partition-1.db"))
      Files.createFile(directory.resolve(name));

    NativeLibrary.deleteCopies(directory);

    try (var left = Files.list(directory)) {
      assertEquals(List.of(directory.resolve("partition-1.db")), left.toList());
    }
  }
}
