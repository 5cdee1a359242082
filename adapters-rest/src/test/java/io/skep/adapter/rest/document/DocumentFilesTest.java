package io.skep.adapter.rest.document;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.adapter.rest.http.Problem;
import io.skep.domain.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DocumentFilesTest {
  private static final byte[] CONTENT = "line one\nline two".getBytes(UTF_8);

  @TempDir private Path directory;
  private long nowMs = 1_000;

  private DocumentFiles files(long maxBytes) {
    return new DocumentFiles(
        new DocumentSettings(directory.resolve("documents"), maxBytes), () -> nowMs);
  }

  private static Document document(String id, long expiresAtMs) {
    return new Document(
        id,
        "hash",
        "text/plain",
        "Grüße.txt",
        CONTENT.length,
        expiresAtMs,
        "order",
        7,
        JsonObject.empty());
  }

  @Test
  void shouldGiveBackWhatWasKept() throws IOException {
    // when
    files(1_000).create(document("a", Long.MAX_VALUE), CONTENT);

    // then
    DocumentFiles.Stored stored = files(1_000).read("a");
    assertEquals(document("a", Long.MAX_VALUE), stored.document());
    assertArrayEquals(CONTENT, stored.content());
    assertEquals(409, refusal(() -> files(1_000).create(document("a", 5_000), CONTENT)));
  }

  @Test
  void shouldTakeMoreBesideWhatIsNoText() throws IOException {
    // given
    files(1_000).create(document("a", Long.MAX_VALUE), new byte[] {(byte) 0x89, 'P', 'N', 'G'});

    // when
    files(1_000).create(document("b", Long.MAX_VALUE), CONTENT);

    // then
    assertArrayEquals(CONTENT, files(1_000).read("b").content());
  }

  @Test
  void shouldTakeANewOneWithTheIdOfWhatHasExpired() throws IOException {
    // given
    DocumentFiles files = files(1_000);
    files.create(document("a", 50_000), CONTENT);
    nowMs = 50_001;

    // when
    files.create(document("a", Long.MAX_VALUE), CONTENT);

    // then
    assertArrayEquals(CONTENT, files.read("a").content());
  }

  @Test
  void shouldForgetWhatHasExpired() throws IOException {
    // given
    DocumentFiles files = files(40);
    files.create(document("a", 50_000), CONTENT);
    files.create(document("b", Long.MAX_VALUE), CONTENT);
    assertEquals(507, refusal(() -> files.create(document("c", 50_000), CONTENT)));

    // when
    nowMs = 100_000;

    // then
    assertNull(files.read("a"));
  }

  @Test
  void shouldNotLeaveItsDirectory() throws IOException {
    Files.writeString(directory.resolve("secret.document"), "{}\nsecret");
    for (String id : new String[] {"../secret", "..", ".hidden", "", "a/b", "x".repeat(300)})
      assertEquals(400, refusal(() -> files(1_000).read(id)), id);
  }

  @Test
  void shouldSignLinksThatCannotBeChanged() throws IOException {
    // given
    var links = new DocumentLinks(directory.resolve("documents"));

    // when
    String signature = links.sign("a", 5_000);

    // then
    assertTrue(new DocumentLinks(directory.resolve("documents")).isSigned("a", 5_000, signature));
    assertTrue(!links.isSigned("a", 6_000, signature));
    assertTrue(!links.isSigned("b", 5_000, signature));
    assertTrue(!links.isSigned("a", 5_000, null));
  }

  private interface Attempt {
    void run() throws IOException;
  }

  private static int refusal(Attempt attempt) {
    return assertThrows(Problem.class, attempt::run).status();
  }
}
