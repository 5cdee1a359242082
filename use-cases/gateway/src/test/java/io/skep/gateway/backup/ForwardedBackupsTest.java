package io.skep.gateway.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.skep.domain.protocol.ManageBackups;
import io.skep.domain.protocol.ManageBackups.Wish;
import io.skep.domain.protocol.QueryResult.BackupsRead;
import io.skep.gateway.commands.CommandGatewayFixture;
import io.skep.port.in.backup.BackupMessages;
import io.skep.port.in.backup.Backups.BackupException;
import io.skep.port.in.backup.Backups.BackupReport;
import io.skep.port.in.backup.Backups.PartitionReport;
import io.skep.port.in.backup.Backups.Reason;
import io.skep.port.in.backup.Backups.State;
import io.skep.port.out.FakeMembership;
import io.skep.port.out.backup.BackupStore.Part;
import io.skep.port.out.backup.BackupStore.Progress;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Test;

class ForwardedBackupsTest {
  private final CommandGatewayFixture fixture = new CommandGatewayFixture();
  private final ForwardedBackups backups =
      new ForwardedBackups(fixture.gateway(FakeMembership.withLeaders(3, 3)));

  @Test
  void shouldReturnTheReportOfTheFirstPartitionsLeader() {
    // given
    var at = Instant.ofEpochMilli(1_700_000_000_123L);
    var part = new Part(1, Progress.FAILED, "no room", "12-1", 99, 2_000, 300, 2, "1.2", at, at);
    var partitions =
        List.of(
            new PartitionReport(1, State.FAILED, part),
            new PartitionReport(2, State.DOES_NOT_EXIST, null));
    var report = new BackupReport(7, State.FAILED, "partition 1: no room", partitions);

    // when
    var found = backups.find(7).toCompletableFuture();
    fixture.brokers.last().answer(new BackupsRead(List.of(BackupMessages.of(report)), "", ""));

    // then
    assertEquals(new ManageBackups(Wish.FIND, 7, true), fixture.brokers.last().command());
    assertEquals(1, fixture.brokers.last().partitionId());
    assertEquals(report, found.join());
  }

  @Test
  void shouldFailAsTheBrokerDoes() {
    // when
    var taken = backups.take(7).toCompletableFuture();
    fixture.brokers.last().answer(new BackupsRead(List.of(), "ID_TAKEN", "it is taken"));

    // then
    var failure = assertThrows(CompletionException.class, taken::join);
    var refused = assertInstanceOf(BackupException.class, failure.getCause());
    assertEquals(Reason.ID_TAKEN, refused.reason());
    assertEquals("it is taken", refused.getMessage());
  }
}
