package io.skep.adapter.history.store;

import java.io.IOException;
import java.nio.file.Path;
import org.sqlite.SQLiteJDBCLoader;

/// SQLite itself, which is no Java. The driver unpacks it into a directory from which programs can
/// be run; where `/tmp` is not such a one, the data directory often is, and the other way round.
final class NativeLibrary {
  private static final String DIRECTORY = "org.sqlite.tmpdir";

  private NativeLibrary() {}

  /// Loads it, once for the process.
  ///
  /// @throws IOException if neither directory will do; the message names them
  static synchronized void load(Path directory) throws IOException {
    String configured = System.getProperty(DIRECTORY);
    if (configured != null) {
      if (isLoaded()) return;
    } else {
      System.setProperty(DIRECTORY, directory.toString());
      if (isLoaded()) return;
      System.clearProperty(DIRECTORY);
      if (isLoaded()) return;
    }
    throw new IOException(
        "Expected to load SQLite from '%s' or '%s', but programs can be run from neither: name a directory with -D%s"
            .formatted(directory, System.getProperty("java.io.tmpdir"), DIRECTORY));
  }

  private static boolean isLoaded() {
    try {
      return SQLiteJDBCLoader.initialize();
    } catch (Exception e) {
      return false;
    }
  }
}
