package io.skep.adapter.history.store;

import com.github.luben.zstd.util.Native;
import java.io.File;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.sqlite.SQLiteJDBCLoader;

/// Loads the native libraries of SQLite and Zstandard. They must be unpacked into a directory that
/// allows execution, so this class tries the data directory, and then the temporary directory.
///
/// The driver deletes its copy only if the shutdown hooks run, so the copy is deleted here as soon
/// as it is loaded.
public final class NativeLibrary {
  private static final Logger LOG = LoggerFactory.getLogger(NativeLibrary.class);
  private static final String DIRECTORY = "org.sqlite.tmpdir";

  private static boolean isLoaded;

  private NativeLibrary() {}

  /// Loads the library, once per process.
  ///
  /// @param directory a directory that only this process uses
  /// @throws IOException if neither directory works; the message names both
  static synchronized void load(Path directory) throws IOException {
    if (isLoaded) return;
    String configured = System.getProperty(DIRECTORY);
    isLoaded = configured != null ? initialize() : loadFrom(directory) || loadFromTemporary();
    if (isLoaded) return;
    throw new IOException(
        "Expected to load SQLite and Zstandard from '%s', but they cannot be written or run there: free disk space, mount one of them without noexec, or set another directory with -D%s"
            .formatted(
                configured != null
                    ? configured
                    : directory + "' or '" + System.getProperty("java.io.tmpdir"),
                DIRECTORY));
  }

  /// Fails early if [#load] can never succeed. Loads nothing if a directory allows execution, and
  /// accepts a data directory that is merely full.
  ///
  /// @param directory as for [#load]; it need not exist yet
  /// @throws IOException if no directory allows execution
  public static void requireLoadable(Path directory) throws IOException {
    String configured = System.getProperty(DIRECTORY);
    if (configured == null && allowsExecution(Path.of(System.getProperty("java.io.tmpdir")), false))
      return;
    Path existing = (configured != null ? Path.of(configured) : directory).toAbsolutePath();
    while (!Files.exists(existing) && existing.getParent() != null) existing = existing.getParent();
    // The user may have installed the libraries elsewhere, so only loading them gives certainty.
    if (!allowsExecution(existing, true)) load(directory);
  }

  /// @param ifUnwritable the result if no file can be created
  private static boolean allowsExecution(Path directory, boolean ifUnwritable) {
    try {
      Path file = Files.createTempFile(directory, "skep-", ".probe");
      boolean isExecutable = file.toFile().setExecutable(true) && Files.isExecutable(file);
      delete(file);
      return isExecutable;
    } catch (IOException _) {
      return ifUnwritable;
    }
  }

  private static boolean loadFromTemporary() {
    Path directory;
    try {
      directory = Files.createTempDirectory("skep-sqlite-");
    } catch (IOException _) {
      return false;
    }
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
      if (!SQLiteJDBCLoader.initialize()) return false;
      Native.load(new File(System.getProperty(DIRECTORY)));
      return true;
    } catch (Exception | LinkageError e) {
      return false;
    }
  }

  /// Deletes the driver's copies of the library, with their lock files.
  static void deleteCopies(Path directory) {
    try (DirectoryStream<Path> copies =
        Files.newDirectoryStream(directory, "{sqlite-*sqlitejdbc*,libzstd-jni-*}")) {
      copies.forEach(NativeLibrary::delete);
    } catch (IOException e) {
      LOG.debug("Expected to list '{}'", directory, e);
    }
  }

  private static void delete(Path file) {
    try {
      Files.deleteIfExists(file);
    } catch (IOException e) {
      // Windows cannot delete a loaded library. The next start deletes it.
      LOG.debug("Expected to delete '{}'", file, e);
    }
  }
}
