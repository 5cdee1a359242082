package io.skep.partition.directory;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.directory.DirectoryContent;
import io.skep.domain.directory.DirectoryUpdate;
import io.skep.domain.directory.Identity;
import io.skep.domain.directory.Identity.Role;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.admin.directory.DirectoryCommand.CreateIdentity;
import io.skep.domain.engine.admin.directory.DirectoryCommand.InitializeDirectory;
import io.skep.domain.protocol.PartitionQuery.FetchDirectory;
import io.skep.domain.protocol.PartitionQuery.FetchDirectoryUpdate;
import io.skep.domain.protocol.QueryResult.DirectoryFetched;
import io.skep.domain.protocol.QueryResult.DirectoryUpdated;
import io.skep.partition.replica.BrokerWorld;
import io.skep.partition.replica.SimulatedPartition;
import io.skep.port.out.Reply;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class DirectoryServerTest {
  private static final Command CREATE = new CreateIdentity(new Role(0, "sales", "Sales", ""));

  private final SimulatedPartition partition =
      new SimulatedPartition(new BrokerWorld(1, 3), 1, 0, 1, 2);

  DirectoryServerTest() {
    partition.elect(0);
  }

  private DirectoryFetched fetch(long knownVersion) {
    return (DirectoryFetched) partition.submit(new FetchDirectory(knownVersion)).response();
  }

  @Test
  void shouldSendTheContentOnlyToGatewaysWithAnotherVersion() {
    assertEquals(new DirectoryFetched(0, null), fetch(0));
    partition.run(CREATE);

    DirectoryFetched changed = fetch(0);

    assertEquals(1, changed.content().size());
    assertNull(fetch(changed.version()).content());
  }

  @Test
  void shouldServeAChangeOnceItIsAcknowledgedAndNotBefore() {
    // given
    var seen = new ArrayList<DirectoryFetched>();
    partition.submit(0, CREATE, (_, _) -> {}, _ -> seen.add(fetch(0)));
    assertEquals(0, fetch(0).version());

    // when
    partition.log.settle();

    // then
    assertEquals(1, seen.getFirst().content().size());
  }

  @Test
  void shouldServeTheSameDirectoryOnTheNextLeaderAndAfterASnapshot() {
    // given
    partition.run(CREATE);
    DirectoryFetched first = fetch(0);
    var snapshot = partition.snapshot(1);
    long index = partition.member(1).appliedIndex();
    partition.crash(2, 0);
    partition.start(2, snapshot, index);

    // then
    for (int nodeId : List.of(1, 2)) {
      partition.elect(nodeId);
      assertEquals(first, fetch(0));
    }
    assertEquals(
        Reply.Reason.NOT_LEADER, partition.submit(0, new FetchDirectory(0), null).refusal());
  }

  /// Another leader may have taken a permission away since.
  @Test
  void shouldNotServeStaleDataAsAnIsolatedLeader() {
    // given
    partition.member(0).cutOff();

    // when
    var asker = partition.submit(new FetchDirectory(0));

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

  @Test
  @Tag("slow")
  void shouldAskAnOlderGatewayToUpgradeIfTheDirectoryIsTooLargeForIt() {
    // given
    for (String prefix : List.of("a", "b")) {
      List<Identity> roles =
          IntStream.range(0, 800)
              .<Identity>mapToObj(i -> new Role(0, prefix + i, "R", "x".repeat(2_000)))
              .toList();
      partition.run(new InitializeDirectory(new DirectoryContent(roles, List.of(), List.of())));
    }

    // when
    var rejection = (Rejection) partition.submit(new FetchDirectory(0)).response();

    // then
    assertTrue(rejection.message().endsWith("upgrade this gateway"), rejection::message);
    assertFalse(update(1).isComplete());
  }
}
