package io.skep.partition.document;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.skep.domain.engine.admin.document.DocumentLimits;
import io.skep.domain.protocol.DocumentRequest;
import io.skep.domain.protocol.DocumentRequest.FindDocument;
import io.skep.domain.protocol.DocumentRequest.FindOrigins;
import io.skep.domain.protocol.QueryResult;
import io.skep.partition.replica.BrokerWorld;
import io.skep.partition.replica.SimulatedPartition;
import io.skep.port.in.document.DocumentSettings;
import io.skep.port.out.Reply;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;

/// A leader's answers to requests for documents. None of it touches a file.
class ReplicaDocumentsTest {
  private final DocumentCopies copies =
      new DocumentCopies(
          null, null, new DocumentSettings(null, null, DocumentLimits.NONE, 9, 9), null);
  private final SimulatedPartition partition;

  ReplicaDocumentsTest() {
    var world = new BrokerWorld(1, 1);
    world.documents = Optional.of(copies);
    partition = SimulatedPartition.alone(world);
  }

  private CompletableFuture<Reply> ask(DocumentRequest request) {
    var reply = new CompletableFuture<Reply>();
    copies.answer(request, reply::complete);
    return reply;
  }

  @Test
  void shouldAnswerAsLeaderThatADocumentDoesNotExist() throws Exception {
    assertEquals(
        new Reply.Answered(new QueryResult.DocumentFound(null, "")),
        ask(new FindDocument("invoice")).get(30, SECONDS));
  }

  /// Another leader may have acknowledged an upload or a deletion since.
  @Test
  void shouldNotServeStaleDataAsAnIsolatedLeader() throws Exception {
    // given
    partition.member(0).cutOff();

    // when
    var replies = List.of(ask(new FindDocument("invoice")), ask(new FindOrigins(List.of())));

    // then
    for (var reply : replies)
      assertThrows(TimeoutException.class, () -> reply.get(200, MILLISECONDS));
    partition.member(0).hearOfOthers();
    for (var reply : replies)
      assertEquals(
          Reply.Reason.NOT_LEADER,
          assertInstanceOf(Reply.Refused.class, reply.get(30, SECONDS)).reason());
  }
}
