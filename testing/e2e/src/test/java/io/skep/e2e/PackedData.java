package io.skep.e2e;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.ZipInputStream;

/// Unpacks the data directories that are stored with the tests.
final class PackedData {
  private PackedData() {}

  static void resource(String name, Path target) throws IOException {
    try (var zip = new ZipInputStream(PackedData.class.getResourceAsStream(name))) {
      for (var entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
        Path file = target.resolve(entry.getName());
        Files.createDirectories(file.getParent());
        Files.copy(zip, file);
      }
    }
  }
}
