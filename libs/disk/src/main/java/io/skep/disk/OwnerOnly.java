package io.skep.disk;

import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayDeque;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Creates files and directories that only the user of this process can read, because they contain
/// the variables of all instances.
public final class OwnerOnly {
  private static final Logger LOG = LoggerFactory.getLogger(OwnerOnly.class);
  private static final boolean POSIX =
      FileSystems.getDefault().supportedFileAttributeViews().contains("posix");
  private static final Set<PosixFilePermission> OF_OWNER =
      Set.of(
          PosixFilePermission.OWNER_READ,
          PosixFilePermission.OWNER_WRITE,
          PosixFilePermission.OWNER_EXECUTE);

  private OwnerOnly() {}

  /// Returns the attributes for creating an owner-only file.
  public static FileAttribute<?>[] file() {
    return attributes("rw-------");
  }

  private static FileAttribute<?>[] attributes(String permissions) {
    return POSIX
        ? new FileAttribute<?>[] {
          PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(permissions))
        }
        : new FileAttribute<?>[0];
  }

  /// Creates a directory and its missing parents, and syncs them so that they survive a power
  /// failure.
  public static Path createDirectories(Disk disk, Path directory) throws IOException {
    var missing = new ArrayDeque<Path>();
    Path path = directory.toAbsolutePath().normalize();
    for (; path != null && !Files.exists(path); path = path.getParent()) missing.push(path);
    // Throws a specific exception if the path exists and is not a directory.
    if (missing.isEmpty()) return Files.createDirectories(directory);
    for (Path next : missing) {
      // Brokers that start at the same time may share parent directories.
      Files.createDirectories(next, attributes("rwx------"));
      disk.syncDirectory(next.getParent());
    }
    return directory;
  }

  /// Removes the group's and others' permissions from a directory and its contents, which earlier
  /// versions left readable to all users.
  public static void restrict(Path directory) throws IOException {
    if (!POSIX) return;
    try (var files = Files.walk(directory)) {
      for (Path file : files.toList()) {
        var permissions = Files.getPosixFilePermissions(file);
        if (permissions.retainAll(OF_OWNER)) Files.setPosixFilePermissions(file, permissions);
      }
    } catch (IOException e) {
      // For example, the files have another owner on a shared volume.
      LOG.warn("Could not restrict access to '{}' to its owner: {}", directory, e.toString());
    }
  }
}
