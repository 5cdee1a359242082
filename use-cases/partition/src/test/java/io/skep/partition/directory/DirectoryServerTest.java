package io.skep.partition.directory;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.directory.Directory;
import io.skep.domain.directory.DirectoryUpdate;
import io.skep.domain.directory.Identity.Role;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.admin.directory.DirectoryCommand.CreateIdentity;
import io.skep.domain.protocol.PartitionQuery.FetchDirectoryUpdate;
import io.skep.domain.protocol.QueryResult.DirectoryUpdated;
import io.skep.partition.replica.BrokerWorld;
import io.skep.partition.replica.SimulatedPartition;
import io.skep.port.out.Reply;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class DirectoryServerTest {
  private static final Command CREATE = new CreateIdentity(new Role(0, "sales", "Sales", ""));

  private final SimulatedPartition partition =
      new SimulatedPartition(new BrokerWorld(1, 3), 1, 0, 1, 2);

  DirectoryServerTest() {
    partition.elect(0);
  }

  private Directory fetch() {
    return update(0).applyTo(Directory.INITIAL, Directory.INITIAL);
  }

  @Test
  void shouldSendChangesOnlyToGatewaysWithAnotherVersion() {
    assertEquals(List.of(), update(0).deltas());
    partition.run(CREATE);

    Directory changed = fetch();

    assertEquals(1, changed.content().size());
    assertEquals(List.of(), update(changed.version()).deltas());
  }

  @Test
  void shouldServeAChangeOnceItIsAcknowledgedAndNotBefore() {
    // given
    var seen = new ArrayList<Directory>();
    partition.submit(0, CREATE, (_, _) -> {}, _ -> seen.add(fetch()));
    assertEquals(0, fetch().version());

    // when
    partition.log.settle();

    // then
    assertEquals(1, seen.getFirst().content().size());
  }

  @Test
  void shouldServeTheSameDirectoryOnTheNextLeaderAndAfterASnapshot() {
    // given
    partition.run(CREATE);
    Directory first = fetch();
    var snapshot = partition.snapshot(1);
    long index = partition.member(1).appliedIndex();
    partition.crash(2, 0);
    partition.start(2, snapshot, index);

    // then
    for (int nodeId : List.of(1, 2)) {
      partition.elect(nodeId);
      assertEquals(first.version(), fetch().version());
      assertEquals(first.content(), fetch().content());
    }
    assertEquals(
        Reply.Reason.NOT_LEADER,
        partition.submit(0, new FetchDirectoryUpdate(0, null), null).refusal());
  }

  /// Another leader may have taken a permission away since.
  @Test
  void shouldNotServeStaleDataAsAnIsolatedLeader() {
    // given
    partition.member(0).cutOff();

    // when
    var asker = partition.submit(new FetchDirectoryUpdate(0, null));

    // then
    assertFalse(asker.isTold());
    partition.member(0).hearOfOthers();
    assertEquals(Reply.Reason.NOT_LEADER, asker.refusal());
  }

  private DirectoryUpdate update(long knownVersion) {
    var response = partition.submit(new FetchDirectoryUpdate(knownVersion, null)).response();
    return ((DirectoryUpdated) response).update();
  }

  @Test
  void shouldSendOnlyTheChangesAlsoAfterAnElection() {
    // given
    partition.run(CREATE);
    long version = update(0).version();
    partition.run(new CreateIdentity(new Role(0, "legal", "Legal", "")));

    // when
    partition.elect(1);
    DirectoryUpdate update = update(version);

    // then
    assertFalse(update.startsOver());
    assertEquals(1, update.deltas().size());
    assertEquals("legal", update.deltas().getFirst().added().identities().getFirst().id());
    assertTrue(update(version + 1).startsOver());
  }
}
