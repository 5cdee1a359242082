package io.skep.adapter.raft.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.port.out.BackupStore.Progress;
import io.skep.port.out.PartitionCopy;
import io.skep.port.out.PartitionCopy.CopiedFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StoredBackupsTest {
  @TempDir Path directory;
  private Instant now = Instant.ofEpochSecond(1_000);

  private StoredBackups backups() {
    var settings = new BackupSettings(BackupSettings.Kind.FILESYSTEM, directory, null, 0, "1");
    return new StoredBackups(settings, () -> now, new DirectoryStore(directory.resolve("store")));
  }

  @Test
  void shouldTakeAPartForFailedWhoseBrokerIsSilent() throws Exception {
    // given
    StoredBackups backups = backups();
    backups.begin(1, 1, null);
    new DirectoryStore(directory.resolve("store"))
        .write("1/partition-1.json", BackupJson.write(new PartFile(1, 100, 0, "1", now)));
    assertEquals(Progress.IN_PROGRESS, backups.find(1).parts().getFirst().progress());

    // when
    now = now.plusSeconds(61);

    // then
    assertEquals(Progress.FAILED, backups.find(1).parts().getFirst().progress());
  }

  @Test
  void shouldFailOnAFileThatTheDiskHasDamaged() throws Exception {
    // given
    Path file = Files.writeString(directory.resolve("state.1"), "damaged");
    var copied = new CopiedFile("sm/state.1", file, 7, 7, 4711);
    StoredBackups backups = backups();
    backups.begin(1, 1, null);

    // when
    var failure =
        assertThrows(IOException.class, () -> backups.store(1, 1, 100, () -> copyOf(copied)));

    // then
    assertTrue(failure.getMessage().contains("damaged"), failure.getMessage());
    assertEquals(Progress.FAILED, backups.find(1).parts().getFirst().progress());
  }

  private static PartitionCopy copyOf(CopiedFile file) {
    return new PartitionCopy() {
      @Override
      public List<CopiedFile> files() {
        return List.of(file);
      }

      @Override
      public String snapshot() {
        return "1-1";
      }

      @Override
      public String group() {
        return "group";
      }

      @Override
      public long term() {
        return 1;
      }

      @Override
      public void close() {}
    };
  }
}
