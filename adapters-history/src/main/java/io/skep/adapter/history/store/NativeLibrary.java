package io.skep.adapter.history.store;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.sqlite.SQLiteJDBCLoader;

/// Loads SQLite's native library. The driver unpacks it into a directory from which programs can be
/// run; where `/tmp` is not such a one, the data directory often is, and the other way round.
///
/// The driver deletes its copy only at an exit that runs all hooks, so it is deleted here as soon
/// as it is loaded.
final class NativeLibrary {
  private static final Logger LOG = LoggerFactory.getLogger(NativeLibrary.class);
  private static final String DIRECTORY = "org.sqlite.tmpdir";

  private static boolean isLoaded;

  private NativeLibrary() {}

  /// Loads it, once for the process.
  ///
  /// @param directory of this process alone
  /// @throws IOException if neither directory will do; the message names them
  static synchronized void load(Path directory) throws IOException {
    if (isLoaded) return;
    String configured = System.getProperty(DIRECTORY);
    isLoaded = configured != null ? initialize() : loadFrom(directory) || loadFromTemporary();
    if (isLoaded) return;
    throw new IOException(
        "Expected to load SQLite from '%s', but it cannot be written or run there: free disk space, or set another directory with -D%s"
            .formatted(
                configured != null
                    ? configured
                    : directory + "' or '" + System.getProperty("java.io.tmpdir"),
                DIRECTORY));
  }

  private static boolean loadFromTemporary() throws IOException {
    Path directory = Files.createTempDirectory("skep-sqlite-");
    boolean isDone = loadFrom(directory);
    delete(directory);
    return isDone;
  }

  private static boolean loadFrom(Path directory) {
    System.setProperty(DIRECTORY, directory.toString());
    try {
      return initialize();
    } finally {
      System.clearProperty(DIRECTORY);
      deleteCopies(directory);
    }
  }

  private static boolean initialize() {
    try {
      return SQLiteJDBCLoader.initialize();
    } catch (Exception e) {
      return false;
    }
  }

  /// Deletes the driver's copies of the library, with their lock files.
  static void deleteCopies(Path directory) {
    try (DirectoryStream<Path> copies =
        Files.newDirectoryStream(directory, "sqlite-*sqlitejdbc*")) {
      copies.forEach(NativeLibrary::delete);
    } catch (IOException e) {
      LOG.debug("Expected to list '{}'", directory, e);
    }
  }

  private static void delete(Path file) {
    try {
      Files.deleteIfExists(file);
    } catch (IOException e) {
      // Windows keeps a library that is loaded. The next start deletes it.
      LOG.debug("Expected to delete '{}'", file, e);
    }
  }
}
