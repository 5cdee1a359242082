package io.skep.domain.engine.admin.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.skep.domain.engine.Answer;
import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.admin.backup.BackupCommand.MarkBackup;
import io.skep.domain.engine.kernel.outbox.OutboxCommand.ReceiveMessages;
import java.util.List;
import org.junit.jupiter.api.Test;

class BackupMarkTest {
  private final EngineFixture partition = new EngineFixture(1, 2);

  private Answer mark(long backupId) {
    return partition.process(new MarkBackup(backupId)).answer();
  }

  @Test
  void shouldMarkEachBackupOnce() {
    assertEquals(new Answer.BackupMarked(5, true), mark(5));
    assertEquals(new Answer.BackupMarked(5, false), mark(5));
    assertEquals(new Answer.BackupMarked(5, false), mark(4));
    assertEquals(new Answer.BackupMarked(6, true), mark(6));
  }

  @Test
  void shouldRefuseIdsBelowOne() {
    assertInstanceOf(Rejection.class, mark(0));
  }

  @Test
  void shouldKnowTheLastBackupAfterARestart() {
    // given
    mark(5);

    // when
    partition.restart();

    // then
    assertEquals(new Answer.BackupMarked(5, false), mark(5));
  }

  @Test
  void shouldReportTheLastBackupToSendersOfMessages() {
    // given
    var messages = new ReceiveMessages(2, 1, List.of());
    assertEquals(new Answer.MessagesReceived(0), partition.process(messages).answer());

    // when
    mark(5);

    // then
    assertEquals(new Answer.MessagesReceivedSince(0, 5), partition.process(messages).answer());
  }
}
