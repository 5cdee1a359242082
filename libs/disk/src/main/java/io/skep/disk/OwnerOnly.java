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

/// Files and directories that nobody but the user of this process can read: they hold the variables
/// of all instances.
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

  /// For making a file.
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

  /// Makes a directory and those above it that are not there, so that they are there after a power
  /// cut as well.
  public static Path createDirectories(Disk disk, Path directory) throws IOException {
    var missing = new ArrayDeque<Path>();
    Path path = directory.toAbsolutePath().normalize();
    for (; path != null && !Files.exists(path); path = path.getParent()) missing.push(path);
    // One that is there and is no directory has a message of its own.
    if (missing.isEmpty()) return Files.createDirectories(directory);
    for (Path next : missing) {
      // Brokers that start at once may share those above their own.
      Files.createDirectories(next, attributes("rwx------"));
      disk.syncDirectory(next.getParent());
    }
    return directory;
  }

  /// Takes all that is in a directory, and itself, from everybody but its owner, as earlier
  /// versions left it to all.
  public static void restrict(Path directory) throws IOException {
    if (!POSIX) return;
    try (var files = Files.walk(directory)) {
      for (Path file : files.toList()) {
        var permissions = Files.getPosixFilePermissions(file);
        if (permissions.retainAll(OF_OWNER)) Files.setPosixFilePermissions(file, permissions);
      }
    } catch (IOException e) {
      // Such as of another owner, on a volume that several may write to.
      LOG.warn(
          "Expected to restrict access to '{}' to its owner, but: {}", directory, e.toString());
    }
  }
}
