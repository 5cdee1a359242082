package io.skep.disk;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OwnerOnlyTest {
  @TempDir Path root;

  @BeforeEach
  void needPermissions() throws IOException {
    assumeTrue(Files.getFileStore(root).supportsFileAttributeView("posix"));
  }

  private static String permissions(Path file) throws IOException {
    return PosixFilePermissions.toString(Files.getPosixFilePermissions(file));
  }

  @Test
  void shouldMakeDirectoriesForTheirOwnerThatAreThereAfterAPowerCut() throws IOException {
    // given
    var synced = new ArrayList<Path>();
    var disk =
        new Disk() {
          @Override
          public void syncDirectory(Path directory) {
            synced.add(directory);
          }
        };

    // when
    OwnerOnly.createDirectories(disk, root.resolve("data/raft"));

    // then
    assertEquals(List.of(root, root.resolve("data")), synced);
    assertEquals("rwx------", permissions(root.resolve("data")));
    assertEquals("rwx------", permissions(root.resolve("data/raft")));
  }

  @Test
  void shouldTakeFromOthersWhatEarlierVersionsLeftThem() throws IOException {
    // given
    Path directory = Files.createDirectory(root.resolve("raft"));
    Path file = Files.writeString(directory.resolve("log"), "variables");
    Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxr-xr-x"));
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r--r--"));

    // when
    OwnerOnly.restrict(directory);

    // then
    assertEquals("rwx------", permissions(directory));
    assertEquals("rw-------", permissions(file));
  }

  @Test
  void shouldMakeFilesForTheirOwner() throws IOException {
    // when
    Disk.REAL.create(root.resolve("new")).close();

    // then
    assertEquals("rw-------", permissions(root.resolve("new")));
  }

  @Test
  void shouldTakeADirectoryThatAnotherBrokerMakesMeanwhile() throws IOException {
    // given
    Path shared = root.resolve("var/skep");
    var disk =
        new Disk() {
          @Override
          public void syncDirectory(Path directory) throws IOException {
            Files.createDirectories(shared);
          }
        };

    // when
    Path own = OwnerOnly.createDirectories(disk, shared.resolve("broker-0"));

    // then
    assertEquals("rwx------", permissions(own));
  }
}
