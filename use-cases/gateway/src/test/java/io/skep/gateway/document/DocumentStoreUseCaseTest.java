package io.skep.gateway.document;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.cluster.Broker;
import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.admin.document.DocumentLimits;
import io.skep.domain.engine.admin.document.DocumentMetadata;
import io.skep.domain.engine.admin.document.DocumentTable;
import io.skep.domain.json.JsonObject;
import io.skep.domain.protocol.DocumentRequest.FindDocument;
import io.skep.domain.protocol.DocumentRequest.ReadContent;
import io.skep.domain.protocol.DocumentRequest.WriteContent;
import io.skep.domain.protocol.PartitionRequest;
import io.skep.domain.protocol.QueryResult;
import io.skep.port.in.GatewaySettings;
import io.skep.port.in.TenantScope;
import io.skep.port.in.document.DocumentException;
import io.skep.port.in.document.DocumentException.Reason;
import io.skep.port.in.document.DocumentSettings;
import io.skep.port.in.document.DocumentStore;
import io.skep.port.out.BrokerClient;
import io.skep.port.out.FakeMembership;
import io.skep.port.out.Reply;
import io.skep.port.out.SimulatedTime;
import io.skep.port.out.document.DocumentDirectory;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.lang.reflect.Proxy;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

/// Over a real engine and three replicas that keep one content.
class DocumentStoreUseCaseTest {
  private static final byte[] BYTES = {1, 2, 3, 4, 5, 6, 7, 8, 9, 10};
  private static final int PIECE = 4;
  private static final List<String> ALL = List.of();

  private final EngineFixture engine = new EngineFixture();

  /// By node id, the offset from which on a replica fails.
  private final Map<Integer, Long> failsFrom = new HashMap<>();

  private final Map<Integer, ByteArrayOutputStream> copies = new HashMap<>();
  private boolean isCorrupting;
  private final DocumentStore store = store();

  private DocumentStore store() {
    var calls =
        new DocumentCalls(
            (command, _, _, listener) -> listener.onReply(ofLeader(command)),
            new Replicas(),
            FakeMembership.withLeaders(3, 1),
            GatewaySettings.defaults());
    var none =
        (DocumentDirectory)
            Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {DocumentDirectory.class},
                (_, method, _) ->
                    switch (method.getName()) {
                      case "isSet" -> false;
                      case "linkKey" -> "";
                      default -> null;
                    });
    var time = new SimulatedTime();
    return new DocumentStoreUseCase(
        calls,
        new DocumentLookup(calls, none, time),
        new DocumentLinks((key, text) -> key + text, none, time),
        none,
        new DocumentSettings(null, null, new DocumentLimits(15, 9), 12, PIECE));
  }

  private DocumentTable table() {
    return engine.state().documents();
  }

  private Reply ofLeader(PartitionRequest command) {
    return new Reply.Answered(
        command instanceof FindDocument(String id)
            ? new QueryResult.DocumentFound(table().find(id, 0), table().linkKey())
            : engine.process((Command) command).answer());
  }

  private final class Replicas implements BrokerClient {
    @Override
    public Dispatch send(
        Broker broker,
        int partitionId,
        PartitionRequest command,
        long timeoutMs,
        Reply.Listener listener) {
      int id = broker.nodeId();
      long offset =
          command instanceof WriteContent piece ? piece.offset() : ((ReadContent) command).offset();
      var copy = copies.computeIfAbsent(id, _ -> new ByteArrayOutputStream());
      if (offset >= failsFrom.getOrDefault(id, Long.MAX_VALUE)) {
        listener.onReply(new Reply.Refused(Reply.Reason.UNREACHABLE, "it is gone", -1));
      } else if (command instanceof WriteContent piece) {
        copy.writeBytes(piece.bytes());
        listener.onReply(new Reply.Answered(new Answer.Done(-1)));
      } else {
        int end = Math.min(copy.size(), (int) offset + PIECE);
        byte[] piece = Arrays.copyOfRange(copy.toByteArray(), (int) offset, end);
        if (isCorrupting) piece[0]++;
        listener.onReply(new Reply.Answered(new QueryResult.ContentRead(piece)));
      }
      return Dispatch.GONE;
    }

    @Override
    public void onJobsAvailable(JobsAvailable listener) {}
  }

  private void keep(String id, byte[] bytes, TenantScope uploader) {
    try (var upload = store.upload(id, new ByteArrayInputStream(bytes))) {
      upload.keep(
          new DocumentMetadata("a/b", "", DocumentMetadata.NEVER, "", 0, JsonObject.empty()),
          uploader);
    }
  }

  private static byte[] read(DocumentStore.Download download) {
    try (download) {
      var all = new ByteArrayOutputStream();
      for (byte[] piece; (piece = download.next()) != null; ) all.writeBytes(piece);
      return all.toByteArray();
    }
  }

  private static String assertFails(Reason reason, Executable call) {
    var failure = assertThrows(DocumentException.class, call);
    assertEquals(reason, failure.reason(), failure.getMessage());
    return failure.getMessage();
  }

  @Test
  void shouldKeepWorkingIfOneReplicaFails() {
    // given
    failsFrom.put(2, 4L);
    keep("id", BYTES, TenantScope.OFF);

    // when
    failsFrom.put(0, 4L);

    // then
    assertArrayEquals(BYTES, read(store.open("id", "", ALL)));
    assertEquals("id", table().find("id", 0).metadata().fileName());
  }

  @Test
  void shouldKeepNothingThatNoMajorityHasToItsEnd() {
    // given
    failsFrom.putAll(Map.of(1, 0L, 2, 8L));

    // when
    String message = assertFails(Reason.UNAVAILABLE, () -> keep("id", BYTES, TenantScope.OFF));

    // then
    assertTrue(message.startsWith("Expected 2 of 3 brokers"), message);
    assertNull(table().find("id", 0));
    assertEquals(List.of(), table().listing().uploads());
  }

  @Test
  void shouldKeepBackTheLastPieceOfWhatHasChangedWhileItIsRead() {
    // given
    keep("id", BYTES, TenantScope.OFF);
    var download = store.open("id", "", ALL);

    // when
    isCorrupting = true;
    download.next();
    download.next();

    // then
    assertFails(Reason.DAMAGED, download::next);
  }

  @Test
  void shouldHideADocumentFromOtherTenants() {
    // given
    keep("id", BYTES, new TenantScope(true, List.of("blue")));
    List<String> other = List.of("green");

    // then
    assertFails(Reason.NOT_FOUND, () -> store.open("id", "", other));
    assertFails(Reason.NOT_FOUND, () -> store.open("id", "another hash", other));
    assertFails(Reason.NOT_FOUND, () -> store.link("id", 1, other));
    assertFails(Reason.NOT_FOUND, () -> store.delete("id", other));
    assertFails(Reason.ALREADY_EXISTS, () -> keep("id", BYTES, new TenantScope(true, other)));
    assertArrayEquals(BYTES, read(store.open(store.link("id", 1_000, List.of("blue")))));
  }

  @Test
  void shouldNotRevealWhetherADocumentExistsWithoutASignature() {
    keep("id", BYTES, TenantScope.OFF);

    for (String id : List.of("id", "other", "../id"))
      for (String hash : List.of("", "ab"))
        assertFails(
            Reason.FORBIDDEN,
            () -> store.open(new DocumentStore.Link(id, Long.MAX_VALUE, hash, "")));
  }

  @Test
  void shouldStopAnUploadAtItsLimit() {
    assertFails(Reason.TOO_LARGE, () -> keep("id", new byte[13], TenantScope.OFF));
    keep("id", BYTES, TenantScope.OFF);
    assertFails(Reason.NO_ROOM, () -> keep("more", new byte[6], TenantScope.OFF));
    assertEquals(List.of(), table().listing().uploads());
  }
}
