package io.skep.domain.engine.admin.document;

import static io.skep.domain.engine.EngineFixture.assertRejected;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.cluster.PartitionDistribution;
import io.skep.domain.cluster.layout.ClusterLayout;
import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.Rejection.Reason;
import io.skep.domain.engine.admin.document.Document.Origin;
import io.skep.domain.engine.admin.document.DocumentCommand.AbortUpload;
import io.skep.domain.engine.admin.document.DocumentCommand.CreateDocument;
import io.skep.domain.engine.admin.document.DocumentCommand.DeleteDocument;
import io.skep.domain.engine.admin.document.DocumentCommand.DeleteOrigin;
import io.skep.domain.engine.admin.document.DocumentCommand.ExpireDocuments;
import io.skep.domain.engine.admin.document.DocumentCommand.OpenUpload;
import io.skep.domain.engine.admin.scale.ScaleCommand.ReplaceLayout;
import io.skep.domain.json.JsonObject;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class DocumentsTest {
  private static final DocumentLimits LIMITS = new DocumentLimits(100, 3);

  private final EngineFixture partition = new EngineFixture();
  private long expiresAtMs = DocumentMetadata.NEVER;
  private String fileName = "a.txt";

  private Answer ask(Command command) {
    return partition.process(command).answer();
  }

  private String open() {
    return assertInstanceOf(Answer.UploadOpened.class, ask(new OpenUpload("", -7, LIMITS))).name();
  }

  /// With an upload that is open.
  private Document draft(String id, long size, List<String> tenantIds, Origin... origins) {
    var metadata =
        new DocumentMetadata("text/plain", fileName, expiresAtMs, "", 0, JsonObject.empty());
    var content = new Content(open(), size, "hash of " + size);
    return new Document(id, content, metadata, tenantIds, List.of(origins));
  }

  private Answer create(Document document) {
    return ask(new CreateDocument(document, List.of(0), LIMITS, "key of " + document.id()));
  }

  private Document keep(String id, long size, Origin... origins) {
    Document document = draft(id, size, List.of("blue", "green"), origins);
    assertInstanceOf(Answer.Done.class, create(document));
    return document;
  }

  private DocumentTable table() {
    return partition.state().documents();
  }

  private Document find(String id) {
    return table().find(id, partition.nowMs());
  }

  private boolean isObsolete(String name) {
    return table().listing().obsolete().test(name);
  }

  @Test
  void shouldKnowAllAfterARestart() {
    // given
    Document first = keep("first", 10, new Origin(5, "aa"));
    keep("second", 20);
    open();
    DocumentListing before = table().listing();

    // when
    partition.restart();

    // then
    assertEquals(before, table().listing());
    assertEquals(first, find("first"));
    assertEquals("key of first", table().linkKey());
    assertEquals(30, table().bytes());
  }

  @Test
  void shouldGiveAnIdToOneUploadAndTakeItsRepetition() {
    // given
    Document slow = draft("id", 1, List.of());
    Document fast = keep("id", 2);

    // then
    assertRejected(Reason.ALREADY_EXISTS, create(slow));
    assertRejected(Reason.ALREADY_EXISTS, ask(new OpenUpload("id", 0, LIMITS)));
    assertInstanceOf(Answer.Done.class, create(fast));
    assertEquals(fast, find("id"));
  }

  @Test
  void shouldNotBringADeletedDocumentBackByARepetition() {
    // given
    Document document = keep("id", 1);
    ask(new DeleteDocument("id", List.of()));

    // then
    assertRejected(Reason.INVALID_STATE, create(document));
    assertNull(find("id"));
  }

  @Test
  void shouldLetOnlyItsTenantsDeleteADocument() {
    keep("id", 1);

    assertRejected(Reason.NOT_FOUND, ask(new DeleteDocument("id", List.of("red"))));
    assertNotNull(find("id"));
    ask(new DeleteDocument("id", List.of("red", "green")));
    assertNull(find("id"));
  }

  @Test
  void shouldLimitSizeCountAndMetadata() {
    keep("a", 60);
    assertRejected(Reason.EXCEEDED_BATCH_RECORD_SIZE, create(draft("b", 41, List.of())));
    keep("b", 40);

    fileName = "x".repeat(4 << 20);
    assertRejected(Reason.EXCEEDED_BATCH_RECORD_SIZE, create(draft("c", 0, List.of())));
    fileName = "c";
    keep("c", 0);

    assertRejected(Reason.EXCEEDED_BATCH_RECORD_SIZE, ask(new OpenUpload("d", 0, LIMITS)));
    ask(new DeleteDocument("a", List.of()));
    keep("d", 60);
  }

  @Test
  void shouldCallOnlyThoseFilesObsoleteThatItHasNamedOnce() {
    // given
    String kept = keep("kept", 1).content().name();
    String deleted = keep("deleted", 1).content().name();
    String uploading = open();
    String aborted = open();

    // when
    ask(new DeleteDocument("deleted", List.of()));
    ask(new AbortUpload(aborted));

    // then
    assertFalse(isObsolete(kept));
    assertFalse(isObsolete(uploading));
    assertFalse(isObsolete(Content.name(5, 0)), "an upload that this replica has not heard of");
    assertTrue(isObsolete(deleted));
    assertTrue(isObsolete(aborted));
    assertTrue(isObsolete(Content.name(1, 0)), "the same number from before a restore");
  }

  @Test
  void shouldExpireDocumentsAndUploads() {
    // given
    expiresAtMs = partition.nowMs() + 1_000;
    Document brief = keep("brief", 1);
    Document left = draft("left", 1, List.of());
    assertEquals(expiresAtMs, table().nextExpiryMs());

    // when
    partition.pass(Duration.ofMillis(Documents.UPLOAD_MS));
    ask(new ExpireDocuments());

    // then
    assertTrue(isObsolete(brief.content().name()));
    assertRejected(Reason.INVALID_STATE, create(left));
    assertEquals(DocumentMetadata.NEVER, table().nextExpiryMs());
    assertEquals(0, table().bytes());
  }

  @Test
  void shouldImportEachFileOnce() {
    // given
    keep("same", 1, new Origin(1, "aa"));
    keep("same", 1, new Origin(2, "bb"));
    assertEquals(2, find("same").origins().size());
    assertRejected(Reason.ALREADY_EXISTS, create(draft("same", 2, List.of(), new Origin(3, ""))));

    // when
    ask(new DeleteDocument("same", List.of()));
    ask(new DeleteOrigin("never", 4));
    keep("same", 1, new Origin(2, "bb"));
    keep("never", 1, new Origin(4, ""));

    // then
    assertEquals(0, table().count());
    assertFalse(table().isTaken(3));
  }

  @Test
  void shouldRecalculateTheMajorityIfTheClusterHasChanged() {
    // given
    Document document = draft("id", 1, List.of());
    var three = ClusterLayout.first(3, PartitionDistribution.roundRobin(3, 1, 3));

    // when
    ask(new ReplaceLayout(three.begin(List.of(), partition.nowMs())));

    // then
    assertRejected(Reason.INVALID_STATE, create(document));
    ask(new CreateDocument(document, List.of(0, 2), LIMITS, "aa"));
    assertEquals(document, find("id"));
  }

  @Test
  void shouldTakeNothingButNamesOfContentsForSuch() {
    assertEquals(12, Content.numberOf(Content.name(12, -1)));
    for (String name :
        List.of("", "-0000000000000000", "../1-0000000000000000", "1-00000000000000/0", "a-0"))
      assertEquals(-1, Content.numberOf(name), name);
  }
}
