package io.skep.adapter.document;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.skep.crypto.digest.ContentDigest;
import io.skep.disk.Disk;
import io.skep.domain.engine.admin.document.Content;
import io.skep.domain.engine.admin.document.DocumentLimits;
import io.skep.port.in.document.DocumentSettings;
import io.skep.port.out.document.DamagedContentException;
import io.skep.port.out.document.DocumentFiles;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CopyFilesTest {
  private static final String NAME = "1-00000000000000ff";
  private static final byte[] BYTES = "an offer".getBytes(UTF_8);
  private static final Content CONTENT =
      new Content(NAME, BYTES.length, new ContentDigest().add(BYTES).hash());

  @TempDir Path directory;

  private final List<String> steps = new ArrayList<>();

  private final Disk disk =
      new Disk() {
        @Override
        public void sync(FileChannel file) {
          steps.add("sync");
        }

        @Override
        public void rename(Path from, Path to) throws IOException {
          steps.add("rename");
          Disk.REAL.rename(from, to);
        }

        @Override
        public void syncDirectory(Path synced) {
          steps.add("sync " + synced.getFileName());
        }
      };

  private CopyFiles files(Path configured, Path data) {
    return new CopyFiles(new DocumentSettings(configured, data, DocumentLimits.NONE, 9, 9), disk);
  }

  private static void upload(CopyFiles files) throws IOException {
    files.append(NAME, 0, Arrays.copyOf(BYTES, 3));
    files.append(NAME, 3, Arrays.copyOfRange(BYTES, 3, BYTES.length));
    files.seal(CONTENT);
  }

  @Test
  void shouldSyncACopyBeforeItHasItsNameAndTheNameAfterwards() throws IOException {
    // when
    upload(files(null, directory));

    // then
    assertEquals(
        List.of("sync " + directory.getFileName(), "sync", "rename", "sync document-copies"),
        steps);
    assertArrayEquals("offer".getBytes(UTF_8), files(null, directory).read(CONTENT, 3, 100));
  }

  @Test
  void shouldSealNoUploadThatLacksAPieceOrHasOtherBytes() throws IOException {
    CopyFiles files = files(null, directory);
    files.append(NAME, 0, new byte[BYTES.length]);

    assertThrows(DamagedContentException.class, () -> files.append(NAME, 20, BYTES));
    assertThrows(DamagedContentException.class, () -> files.seal(CONTENT));
    assertEquals(Map.of(NAME, DocumentFiles.UNFINISHED), files.list());
    files.delete(NAME);
    assertEquals(Map.of(), files.list());
  }

  @Test
  void shouldReplaceADamagedCopyByAGoodOneOnly() throws IOException {
    // given
    CopyFiles files = files(null, directory);
    upload(files);
    Files.writeString(directory.resolve(DocumentFiles.DIRECTORY).resolve(NAME), "an off");
    assertThrows(DamagedContentException.class, () -> files.check(CONTENT));
    assertThrows(DamagedContentException.class, () -> files.read(CONTENT, 0, 100));

    // when
    assertThrows(DamagedContentException.class, () -> files.store(CONTENT, _ -> new byte[4]));
    assertEquals(Map.of(NAME, 6L), files.list());
    files.store(CONTENT, offset -> new byte[] {BYTES[(int) offset]});

    // then
    assertArrayEquals(BYTES, files.read(CONTENT, 0, 100));
  }

  @Test
  void shouldRefuseNamesThatLeadElsewhere() {
    assertThrows(
        IllegalArgumentException.class, () -> files(null, directory).append("../raft", 0, BYTES));
  }

  @Test
  void shouldMoveCopiesIntoADirectoryOfItsOwnWithinASharedOne() throws IOException {
    // given
    Path shared = directory.resolve("shared");
    upload(files(null, directory.resolve("one")));

    // then
    assertEquals(Map.of(NAME, 8L), files(shared, directory.resolve("one")).list());
    assertEquals(Map.of(NAME, 8L), files(shared, directory.resolve("one")).list());
    assertEquals(Map.of(), files(shared, directory.resolve("other")).list());
    assertFalse(Files.exists(directory.resolve("one").resolve(DocumentFiles.DIRECTORY)));
  }
}
