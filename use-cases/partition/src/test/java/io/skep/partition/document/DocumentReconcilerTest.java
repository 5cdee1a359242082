package io.skep.partition.document;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.cluster.Address;
import io.skep.domain.cluster.Broker;
import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.admin.document.Content;
import io.skep.domain.engine.admin.document.Document;
import io.skep.domain.engine.admin.document.DocumentLimits;
import io.skep.domain.engine.admin.document.DocumentListing;
import io.skep.domain.engine.admin.document.DocumentMetadata;
import io.skep.domain.json.JsonObject;
import io.skep.domain.protocol.QueryResult;
import io.skep.port.in.DiskRoom;
import io.skep.port.in.document.DocumentSettings;
import io.skep.port.out.Clock;
import io.skep.port.out.FakeBrokers;
import io.skep.port.out.OperatorLog;
import io.skep.port.out.Reply;
import io.skep.port.out.document.DamagedContentException;
import io.skep.port.out.document.DocumentFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/// Rounds of a keeper, one by one, with one other replica and contents of one byte.
class DocumentReconcilerTest {
  private static final String NAME = "1-0000000000000000";
  private static final byte GOOD = 7;
  private static final Document DOCUMENT =
      new Document(
          "id",
          new Content(NAME, 1, "hash"),
          new DocumentMetadata("a/b", "c", DocumentMetadata.NEVER, "", 0, JsonObject.empty()),
          List.of(),
          List.of());
  private static final Reply GIVEN =
      new Reply.Answered(new QueryResult.ContentRead(new byte[] {GOOD}));

  private final Map<String, Byte> files = new TreeMap<>();
  private final FakeBrokers brokers = new FakeBrokers();
  private final World world = new World();
  private final DocumentCopies copies =
      new DocumentCopies(
          world, world, new DocumentSettings(null, null, DocumentLimits.NONE, 9, 9), world);
  private final Broker peer = new Broker(1, new Address("peer", 26501), "1", List.of());
  private final DocumentReconciler keeper =
      new DocumentReconciler(
          world,
          copies,
          new DocumentFetches(copies, () -> List.of(peer), () -> brokers, world),
          _ -> {},
          world,
          world);

  private DocumentListing state = listing(1, DOCUMENT);
  private Reply ofPeer = GIVEN;
  private long nanos;
  private boolean isDiskFailing;

  DocumentReconcilerTest() {
    brokers.onSend = () -> brokers.last().listener().onReply(ofPeer);
  }

  private static DocumentListing listing(long revision, Document... documents) {
    return new DocumentListing(revision, 1, "", List.of(documents), List.of(), List.of());
  }

  @Test
  void shouldFetchAMissingDocumentOnceAnotherReplicaAnswers() throws Exception {
    // given
    ofPeer = new Reply.Refused(Reply.Reason.UNREACHABLE, "it is down", -1);
    keeper.round();
    assertEquals(1, copies.report().missing());
    assertTrue(copies.report().isFetching());
    assertEquals(1, keeper.countMissing(state, List.of(1)));
    assertThrows(IOException.class, () -> keeper.secure(DOCUMENT.content(), List.of(1)));

    // when
    ofPeer = GIVEN;
    keeper.round();

    // then
    assertEquals(Map.of(NAME, GOOD), files);
    assertEquals(0, copies.report().missing());
    assertFalse(copies.report().isFetching());
  }

  @Test
  void shouldNotWaitForADocumentThatNoReplicaHas() throws Exception {
    // when
    ofPeer = new Reply.Answered(new Rejection(Rejection.Reason.NOT_FOUND, "it has none"));
    keeper.round();

    // then
    assertEquals(1, copies.report().missing());
    assertFalse(copies.report().isFetching());
    assertEquals(0, keeper.countMissing(state, List.of(1)));
    assertEquals(1, keeper.countMissing(state, List.of(1, 2)), "one has not been asked");
    assertFalse(keeper.secure(DOCUMENT.content(), List.of(1)));
  }

  @Test
  void shouldRepairADamagedCopyThatIsNeverRead() throws Exception {
    // given
    files.put(NAME, (byte) 0);

    // when
    nanos += DocumentScrub.STEP_NANOS;
    keeper.round();
    keeper.round();

    // then
    assertEquals(Map.of(NAME, GOOD), files);
    assertEquals(1, copies.report().damaged());
  }

  @Test
  void shouldFindTheOnlyCopyIntactAgainAfterADiskError() throws Exception {
    // given
    ofPeer = new Reply.Answered(new Rejection(Rejection.Reason.NOT_FOUND, "it has none"));
    files.put(NAME, GOOD);
    isDiskFailing = true;
    nanos += DocumentScrub.STEP_NANOS;
    keeper.round();
    keeper.round();
    assertEquals(1, copies.report().missing());

    // when
    isDiskFailing = false;
    nanos += DocumentScrub.STEP_NANOS;
    keeper.round();

    // then
    assertEquals(0, copies.report().missing());
    assertEquals("", copies.report().diskFailure());
  }

  @Test
  void shouldAcceptADamagedCopyOnlyOnceItsFileIsPutBack() throws Exception {
    // given
    ofPeer = new Reply.Answered(new Rejection(Rejection.Reason.NOT_FOUND, "it has none"));
    files.put(NAME, (byte) 0);
    for (int round = 0; round < 3; round++) {
      nanos += DocumentScrub.STEP_NANOS;
      keeper.round();
    }
    assertEquals(1, copies.report().missing());

    // when
    files.put(NAME, GOOD);
    nanos += DocumentScrub.STEP_NANOS;
    keeper.round();

    // then
    assertEquals(0, copies.report().missing());
    assertEquals(1, copies.report().damaged());
  }

  @Test
  void shouldDeleteAFileOnlyOnceTheDeletionIsCommittedAndNoBackupNeedsIt() throws Exception {
    // given
    files.put(NAME, GOOD);
    DocumentListing marked = state;
    state = listing(2);

    // then
    keeper.round();
    assertEquals(Map.of(NAME, GOOD), files);
    try (var _ = keeper.hold(marked)) {
      keeper.committed(2);
      keeper.round();
      assertEquals(Map.of(NAME, GOOD), files);
    }
    keeper.round();
    assertEquals(Map.of(), files);
  }

  /// All that is around the keeper.
  private final class World
      implements DocumentFiles, DocumentReconciler.Partition, DiskRoom, Clock, OperatorLog {
    @Override
    public void append(String name, long offset, byte[] bytes) {
      throw new UnsupportedOperationException();
    }

    @Override
    public void seal(Content content) {
      throw new UnsupportedOperationException();
    }

    @Override
    public void store(Content content, Source source) throws IOException {
      files.put(content.name(), source.read(0)[0]);
    }

    @Override
    public void check(Content content) throws IOException {
      if (isDiskFailing) throw new IOException("Input/output error");
      if (!files.containsKey(content.name())) throw DamagedContentException.missing(content.name());
      if (files.get(content.name()) != GOOD) throw new DamagedContentException("another hash");
    }

    @Override
    public byte[] read(Content content, long offset, int maxBytes) {
      throw new UnsupportedOperationException();
    }

    @Override
    public Map<String, Long> list() {
      var sizes = new TreeMap<String, Long>();
      for (String name : files.keySet()) sizes.put(name, 1L);
      return sizes;
    }

    @Override
    public void delete(String name) {
      files.remove(name);
    }

    @Override
    public void copyInto(Path directory, Content content) {
      throw new UnsupportedOperationException();
    }

    @Override
    public void probe() {}

    @Override
    public void close() {}

    @Override
    public DocumentListing listing() {
      return state;
    }

    @Override
    public long expire() {
      return Long.MAX_VALUE;
    }

    @Override
    public boolean isEnoughToProcess() {
      return true;
    }

    @Override
    public boolean isEnoughToReplicate() {
      return true;
    }

    @Override
    public long nowMs() {
      return 0;
    }

    @Override
    public long nanoTime() {
      return nanos;
    }

    @Override
    public void info(String message) {}

    @Override
    public void warn(String message) {}

    @Override
    public void error(String message, Throwable cause) {
      if (!isDiskFailing) throw new AssertionError(message, cause);
    }
  }
}
