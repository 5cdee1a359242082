package io.skep.adapter.document;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.engine.admin.document.Content;
import io.skep.domain.engine.admin.document.Document;
import io.skep.domain.engine.admin.document.DocumentLimits;
import io.skep.domain.engine.admin.document.DocumentMetadata;
import io.skep.domain.json.JsonObject;
import io.skep.port.in.document.DocumentSettings;
import io.skep.port.out.document.DamagedContentException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DirectoryFilesTest {
  private static final byte[] BYTES = "two\nlines".getBytes(UTF_8);
  private static final DocumentMetadata METADATA =
      new DocumentMetadata(
          "text/plain",
          "offer\n\"ä\".txt",
          5_680_281_600_000L,
          "order",
          77,
          JsonObject.parse("{\"pages\":2.50}".getBytes(UTF_8)));
  private static final Document DOCUMENT =
      new Document(
          "id",
          new Content("id.document", BYTES.length, "ab"),
          METADATA,
          List.of("blue", "green"),
          List.of());

  @TempDir Path directory;

  private DirectoryFiles files;

  private static final String HEAD =
      """
      {"contentHash":"ab","contentType":"text/plain","fileName":"offer\\n\\"ä\\".txt",\
      "expiresAt":"2150-01-01T00:00:00Z","size":9,"processDefinitionId":"order",\
      "processInstanceKey":"77","customProperties":{"pages":2.50},"tenantIds":"blue,green"}\
      """;

  private void store() throws IOException {
    Files.writeString(directory.resolve("id.document"), HEAD + "\n" + new String(BYTES, UTF_8));
  }

  @BeforeEach
  void open() {
    files = new DirectoryFiles(new DocumentSettings(directory, null, DocumentLimits.NONE, 9, 9));
  }

  @Test
  void shouldReadADocumentOfRelease02() throws IOException {
    // when
    store();

    // then
    Document found = files.find("id");
    assertEquals(METADATA, found.metadata());
    assertEquals(DOCUMENT.content(), found.content());
    assertEquals(DOCUMENT.tenantIds(), found.tenantIds());
    try (var in = files.open("id");
        var all = Files.list(directory)) {
      assertArrayEquals(BYTES, in.readAllBytes());
      assertEquals(1, all.count());
    }
  }

  @Test
  void shouldKnowAFileByTheSameFingerprintWhenALinkKeyComes() throws IOException {
    // given
    store();
    long fingerprint = files.find("id").origins().getFirst().fingerprint();

    // when
    String key = files.ensureLinkKey();

    // then
    assertEquals(List.of(new Document.Origin(fingerprint, key)), files.find("id").origins());
    assertEquals(key, files.ensureLinkKey());
  }

  @Test
  void shouldCallAnyHeadThatIsCutDamaged() throws IOException {
    byte[] head = HEAD.getBytes(UTF_8);
    for (int length = 0; length <= head.length; length++) {
      Files.write(directory.resolve("id.document"), Arrays.copyOf(head, length));
      assertThrows(DamagedContentException.class, () -> files.find("id"));
    }
  }

  @Test
  void shouldReadOrRefuseAHeadWithAnyByteChanged() {
    long seed = Long.getLong("seed", Long.getLong("firstSeed", System.nanoTime()));
    var random = new SplittableRandom(seed);
    int refused = 0;
    for (int i = 0; i < 1_000; i++) {
      byte[] head = HEAD.getBytes(UTF_8);
      head[random.nextInt(head.length)] = (byte) random.nextInt();
      try {
        assertEquals("id", DocumentHeader.read("id", head, "").id());
      } catch (DamagedContentException _) {
        refused++;
      }
    }
    assertTrue(refused > 0, "repeat with -Dseed=" + seed);
  }
}
