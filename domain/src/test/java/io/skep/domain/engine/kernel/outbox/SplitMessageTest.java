package io.skep.domain.engine.kernel.outbox;

import static io.skep.domain.engine.EngineFixture.TENANT;
import static io.skep.domain.engine.EngineFixture.assertRejected;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.ModelBuilder;
import io.skep.domain.engine.Partitions;
import io.skep.domain.engine.Rejection.Reason;
import io.skep.domain.engine.admin.purge.PurgeCommand.SkipMessage;
import io.skep.domain.engine.kernel.outbox.OutboxCommand.ReceiveMessages;
import io.skep.domain.engine.kernel.outbox.OutboxCommand.ReceivePiece;
import io.skep.domain.engine.process.deployment.ProcessDefinition;
import io.skep.domain.engine.process.deployment.Resource;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class SplitMessageTest {
  private static final int PIECE_BYTES = 400;

  private final Partitions partitions = new Partitions(3);
  private final EngineFixture receiver = partitions.get(2);
  private Resource file;
  private SplitMessage message;

  @BeforeEach
  void deployInThreePieces() {
    EngineFixture sender = partitions.get(1);
    file = sender.largeFile("a.bpmn", 1_000, ModelBuilder.process("a").start("start").build());
    sender.deploy(file);
    Command sent = sender.state().mailboxes().get(2).unacknowledged(0);
    message = new SplitMessage(new ReceiveMessages(1, 1, List.of(sent)));
  }

  @Test
  void shouldTakeAMessageOnceItsLastPieceHasArrived() {
    // when
    assertEquals(new Answer.Done(400), send(0));
    receiver.restart();
    assertEquals(new Answer.Done(800), send(400));
    assertNull(deployed());
    Answer last = send(800);

    // then
    assertEquals(new Answer.MessagesReceived(1), last);
    assertArrayEquals(file.content(), deployed().deployed().resource().content());
    assertEquals(List.of(), pieces());
  }

  @Test
  void shouldSayWhereToContinueAfterARepeatedOrMissingPiece() {
    assertEquals(new Answer.Done(0), send(400));
    send(0);
    assertEquals(new Answer.Done(400), send(800));
    send(400);
    assertEquals(new Answer.Done(800), send(400));
    assertEquals(new Answer.Done(400), send(0), "a new leader starts again");
    send(400);
    assertEquals(new Answer.MessagesReceived(1), send(800));
    assertNotNull(deployed());
  }

  @Test
  void shouldNotTakeAMessageAgain() {
    // given
    List.of(0, 400, 800).forEach(this::send);
    receiver.trace();

    // then
    for (int offset : List.of(0, 400, 800))
      assertEquals(new Answer.MessagesReceived(1), send(offset));
    assertEquals(List.of(), receiver.trace());
  }

  @Test
  void shouldDropOnlyThePiecesOfTheSenderThatDeliversSomethingElse() {
    // given
    send(0);
    receiver.process(new ReceivePiece(3, 1, 0, 2, new byte[1]));

    // when
    receiver.process(new ReceiveMessages(1, 1, List.of(new SkipMessage())));

    // then
    assertEquals(List.of(3), pieces().stream().map(ReceivePiece::fromPartition).toList());
  }

  @Test
  void shouldRejectPiecesOfNoPartitionOrOfNoCommand() {
    for (int from : List.of(0, 2, 4, 3)) {
      var piece = new ReceivePiece(from, 1, 0, 1, new byte[1]);
      assertRejected(Reason.INVALID_ARGUMENT, receiver.process(piece).answer());
    }
  }

  private Answer send(int offset) {
    return receiver.process(message.piece(offset, PIECE_BYTES)).answer();
  }

  private ProcessDefinition deployed() {
    return receiver.state().processes().latest("a", TENANT);
  }

  private List<ReceivePiece> pieces() {
    return PartialMessages.of(receiver.state()).pieces();
  }
}
