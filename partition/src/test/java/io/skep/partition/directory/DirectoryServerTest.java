package io.skep.partition.directory;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.skep.domain.directory.Identity.Role;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.admin.directory.DirectoryCommand.CreateIdentity;
import io.skep.domain.protocol.PartitionQuery.FetchDirectory;
import io.skep.domain.protocol.QueryResult.DirectoryFetched;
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

  private DirectoryFetched fetch(long knownVersion) {
    return (DirectoryFetched) partition.submit(new FetchDirectory(knownVersion)).response();
  }

  @Test
  void shouldSendTheContentOnlyToWhoLacksIt() {
    assertEquals(new DirectoryFetched(0, null), fetch(0));
    partition.run(CREATE);

    DirectoryFetched changed = fetch(0);

    assertEquals(1, changed.content().size());
    assertNull(fetch(changed.version()).content());
  }

  @Test
  void shouldHaveAChangeOnceItIsAcknowledgedAndNotBefore() {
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
  void shouldHaveTheSameOnTheNextLeaderAndAfterASnapshot() {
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
  void shouldNotTellWhatWasTrueBeforeItWasCutOff() {
    // given
    partition.member(0).cutOff();

    // when
    var asker = partition.submit(new FetchDirectory(0));

    // then
    assertFalse(asker.isTold());
    partition.member(0).hearOfOthers();
    assertEquals(Reply.Reason.NOT_LEADER, asker.refusal());
  }
}
