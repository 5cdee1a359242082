package io.skep.adapter.document;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.skep.disk.Directories;
import io.skep.disk.Disk;
import io.skep.disk.DurableFiles;
import io.skep.disk.OwnerOnly;
import io.skep.port.in.document.DocumentSettings;
import io.skep.port.out.document.DocumentFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The directory of a broker's copies. It is found when it is first needed.
final class CopyDirectory {
  /// In the data directory: the name of this broker's directory within the configured one.
  private static final String NAME_FILE = "document-copies.name";

  private final DocumentSettings settings;
  private @Nullable Path directory;
  private boolean isClosed;

  CopyDirectory(DocumentSettings settings) {
    this.settings = settings;
  }

  /// It may not be there yet.
  synchronized Path get() throws IOException {
    if (isClosed) throw new IOException("the broker has stopped");
    if (directory == null) directory = find();
    return directory;
  }

  private Path find() throws IOException {
    Path data = settings.dataDirectory();
    if (data == null) return Files.createTempDirectory("skep-documents-");
    Path usual = data.resolve(DocumentFiles.DIRECTORY);
    if (settings.directory() == null) return usual;
    Path own = settings.directory().resolve(ownName(data));
    if (Files.isDirectory(usual)) moveAll(usual, own);
    return own;
  }

  /// Others may share the configured directory, also brokers of another cluster with the same node
  /// id. Each deletes what its own state does not name, so each needs a directory of its own.
  private static String ownName(Path data) throws IOException {
    Path file = data.resolve(NAME_FILE);
    if (!Files.exists(file)) {
      OwnerOnly.createDirectories(Disk.REAL, data);
      DurableFiles.write(file, ("copies-" + UUID.randomUUID() + "\n").getBytes(UTF_8));
    }
    return Files.readString(file).strip();
  }

  /// Takes what a restore has left, or what is from before the directory was configured. That may
  /// be another disk, so the files are copied and synced before they go.
  private static void moveAll(Path from, Path to) throws IOException {
    OwnerOnly.createDirectories(Disk.REAL, to);
    try (Stream<Path> files = Files.list(from)) {
      for (Path file : files.toList()) {
        Path copy = to.resolve(file.getFileName());
        Files.copy(file, copy, StandardCopyOption.REPLACE_EXISTING);
        try (var channel = Disk.REAL.open(copy)) {
          Disk.REAL.sync(channel);
        }
      }
    }
    Disk.REAL.syncDirectory(to);
    Directories.deleteAll(from);
  }

  /// Deletes the directory of a broker that keeps no data.
  synchronized void close() throws IOException {
    if (settings.dataDirectory() != null) return;
    isClosed = true;
    if (directory != null) Directories.deleteAll(directory);
  }
}
