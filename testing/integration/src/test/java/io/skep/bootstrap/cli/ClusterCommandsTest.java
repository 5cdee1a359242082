package io.skep.bootstrap.cli;

import static io.skep.bootstrap.cli.CliFixture.assertContains;
import static io.skep.bootstrap.cli.CliFixture.eventually;
import static io.skep.bootstrap.cli.CliFixture.masked;
import static io.skep.bootstrap.cli.CliFixture.rows;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.cli.Shell.Result;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/// Commands that show, back up and scale the cluster. Each test has its own broker with data on
/// disk.
@Tag("slow")
@Tag("cli")
class ClusterCommandsTest {
  @TempDir Path backups;

  @RegisterExtension
  final CliFixture skep =
      new CliFixture(
          () ->
              Map.of(
                  "skep.broker.data.inMemory", "false",
                  "zeebe.broker.data.backup.store", "FILESYSTEM",
                  "zeebe.broker.data.backup.filesystem.basePath", backups.toString()));

  @Test
  void shouldKeepABackupInADryRun() {
    // given
    skep.ok("backup create 91");

    // when
    String preview = skep.ok("backup delete 91 --dry-run");

    // then
    assertContains("Selected: 1. Nothing was changed.", preview);
    assertContains("COMPLETED", skep.ok("backup show 91"));
    skep.ok("backup delete 91");
  }

  @Test
  void shouldTakeListCheckAndDeleteABackup() {
    List<String> taken = rows(skep.ok("backup create 7"));

    assertEquals(
        List.of("Backup 7: COMPLETED", "PARTITION STATE BYTES NEW BROKER TAKEN PROBLEM"),
        taken.subList(0, 2));
    for (int partition = 1; partition <= 3; partition++)
      assertTrue(
          taken
              .get(partition + 1)
              .matches(partition + " COMPLETED [1-9][\\d,]* [\\d,]+ 0 [-# :]+ UTC"),
          taken::toString);
    assertTrue(
        rows(skep.ok("backup list")).get(1).matches("7 COMPLETED 3 [1-9][\\d,]* [-# :]+ UTC"));
    assertEquals(taken, rows(skep.ok("backup check 7")));
    eventually(
        () ->
            assertTrue(
                rows(skep.ok("cluster show"))
                    .getLast()
                    .matches("7 COMPLETED [-# :]+ UTC [1-9][\\d,]*")));

    skep.proxy.once(
        "GET /actuator/backups/7",
        skep.patched("{'details':[{'sizeInBytes':12345,'newBytes':45}]}"));
    assertContains("1          COMPLETED  12,345  45   0       ", skep.ok("backup show 7"));

    assertEquals("Deleted backup 7\n", skep.ok("backup delete 7"));
    assertEquals("No backups yet. Run 'skep backup create' to take one\n", skep.ok("backup list"));

    // Here, because the ids of backups must grow.
    skep.proxy.once("GET /actuator/backups/8", skep.patched("{'state':'FAILED'}"));
    assertContains("Backup 8 is not complete. It is FAILED", skep.fails("backup create 8"));
    eventually(() -> assertContains("Backup 8: COMPLETED", skep.ok("backup show 8")));
    assertTrue(rows(skep.ok("backup create")).getFirst().matches("Backup \\d{10}: COMPLETED"));
    assertContains("No shipped log yet", skep.ok("backup list --ranges"));
  }

  @Test
  void shouldShowTheLayoutAndThePlanOfAChange() {
    assertEquals(
        "BROKER  PARTITIONS\n0       1, 2, 3\nMessages and business IDs: 65538 slots on 3 of 3 partitions\n",
        skep.ok("cluster progress"));

    assertEquals(
        """
        BROKER_ADD, broker 1
        BROKER_ADD, broker 2
        PARTITION_JOIN, partition 1, broker 1
        PARTITION_RECONFIGURE_PRIORITY, partition 1
        PARTITION_JOIN, partition 2, broker 2
        PARTITION_JOIN, partition 3, broker 1
        PARTITION_JOIN, partition 3, broker 2
        PARTITION_LEAVE, partition 3, broker 0
        """,
        skep.ok("cluster scale --add 1,2 --replicas 2 --dry-run"));
  }

  @Test
  void shouldAddAPartitionAndSayWhatItsRemovalMayLose() {
    assertContains(
        "0       1, 2, 3, 4\nMessages and business IDs: 65538 slots on 4 of 4 partitions",
        skep.ok("cluster scale --partitions 4"));

    assertEquals(
        """
        SLOTS_MOVE, to partitions 1 to 3
        PARTITION_DRAIN, partition 4
        PARTITION_RETIRE, partition 4
        PARTITION_DELETE, partition 4
        Warning: The history of partition 4 moves to PostgreSQL if it is configured, otherwise to partition 1. Partition 1 deletes its oldest finished instances beyond skep.broker.history.keepSize or keepInstances. Gaps recorded for partition 4 are no longer shown
        """,
        skep.ok("cluster scale --partitions 3 --dry-run"));
  }

  @Test
  void shouldRecoverNothingIfNoBrokerIsLost() {
    assertContains("brokers [0], but got broker 7", skep.fails("cluster recover --remove 7"));
    assertContains(
        "Expected at least one broker to survive", skep.fails("cluster recover --remove 0"));
    assertContains("the cluster has no zones", skep.fails("cluster recover --zone east"));
    assertContains("either --remove or --zone", skep.fails("cluster recover"));
  }

  @Test
  void shouldFailIfItsChangeIsCancelled() {
    // Broker 1 never starts, so the change waits until it is cancelled.
    var change = CompletableFuture.supplyAsync(() -> skep.run("cluster scale --add 1"));
    eventually(
        () -> assertTrue(skep.proxy.sent("GET /actuator/cluster").size() > 1 || change.isDone()));

    eventually(() -> assertContains("BROKER_ADD, broker 1", skep.ok("cluster show --json")));
    assertContains("Canceling change ", skep.ok("cluster cancel"));

    Result result = change.join();
    assertEquals(1, result.code());
    assertContains("Step 1 of", result.out());
    assertContains("was canceled before it completed", result.err());
  }

  @Test
  void shouldEndSafeModeAlsoIfThereIsNone() {
    assertEquals("No partition is in safe mode now\n", skep.ok("cluster resume"));
  }

  @Test
  void shouldResetTheTimeOfAPartition() {
    assertEquals(
        """
        PARTITION  PREVIOUS TIME            TIME
        2          ####-##-## ##:##:## UTC  ####-##-## ##:##:## UTC
        """,
        masked(skep.ok("cluster reset-time --partition 2")));

    skep.proxy.on(
        "POST /actuator/cluster/reset-time",
        skep.patched("{'partitions':[{'previousTime':'2100-02-05T00:00:00Z'}]}"));
    assertEquals(
        "2 2100-02-05 00:00:00 UTC ####-##-## ##:##:## UTC",
        rows(skep.ok("cluster reset-time --partition 2")).getLast());
  }
}
