package io.skep.adapter.raft.membership;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.skep.adapter.raft.membership.Frame.MalformedException;
import io.skep.domain.Seeds;
import io.skep.domain.cluster.Address;
import io.skep.domain.cluster.gossip.Member;
import io.skep.domain.cluster.gossip.MemberStatus;
import io.skep.domain.cluster.reach.LinkReport;
import io.skep.domain.requirement.NodeRequirements;
import io.skep.domain.requirement.RequirementReport;
import io.skep.port.out.ProviderPauses.Pause;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class SharedPausesTest {
  private static final RequirementReport GUARDS =
      new RequirementReport(
          new NodeRequirements(List.of(), List.of(), true), true, false, List.of());
  private static final Pause MINUTE = new Pause(60_000, "429");

  private long nowMs;
  private final Node gateway = new Node("gateway/a", 0);
  private final Node broker = new Node("broker/0", 0);

  private final class Node {
    final String id;
    final SharedPauses pauses;
    byte[] record;

    Node(String id, long clockAheadMs) {
      this.id = id;
      var extension = new Extension(bytes -> record = bytes);
      extension.publishGuards(RequirementCodec.encode(GUARDS));
      pauses =
          new SharedPauses(
              extension, isBroker(), () -> Instant.ofEpochMilli(nowMs + clockAheadMs), () -> nowMs);
    }

    boolean isBroker() {
      return id.startsWith("broker");
    }

    void hear(Node other) {
      Address address = other.isBroker() ? new Address("broker", 26502) : null;
      pauses.changed(
          new Member(other.id, address, 1, MemberStatus.ALIVE, new byte[0], other.record));
    }
  }

  @Test
  void shouldReachALaterGatewayThroughABrokerAndEndOnTime() {
    gateway.pauses.announce(7, MINUTE);
    broker.hear(gateway);

    nowMs = 20_000;
    var later = new Node("gateway/b", 0);
    later.hear(broker);

    assertEquals(new Pause(40_000, "429"), later.pauses.heardOf(7));
    assertNull(later.pauses.heardOf(8));
    nowMs = 60_000;
    assertNull(later.pauses.heardOf(7));
    broker.pauses.tick();
    assertArrayEquals(later.record, broker.record);
  }

  @Test
  void shouldNotPassOnWhatABrokerHasPublished() throws Exception {
    var other = new Node("broker/1", 0);
    broker.pauses.announce(7, MINUTE);

    other.hear(broker);

    assertEquals(MINUTE, other.pauses.heardOf(7));
    assertEquals(List.of(), Extension.pauses(other.record));
  }

  @Test
  void shouldNotProlongAPauseForAClockThatIsBehind() {
    var behind = new Node("broker/1", -3_600_000);
    gateway.pauses.announce(7, MINUTE);
    behind.hear(gateway);

    nowMs = 50_000;
    gateway.pauses.announce(8, MINUTE);
    behind.hear(gateway);

    assertEquals(new Pause(10_000, "429"), behind.pauses.heardOf(7));
  }

  @Test
  void shouldNeverShortenAPause() {
    gateway.pauses.announce(7, MINUTE);
    gateway.pauses.announce(7, new Pause(1_000, "503"));
    broker.hear(gateway);

    assertEquals(MINUTE, broker.pauses.heardOf(7));
  }

  @Test
  void shouldPublishOnlyThePausesThatEndLast() {
    for (int i = 0; i <= SharedPauses.MOST_PUBLISHED; i++)
      gateway.pauses.announce(i, new Pause(1_000 + i, ""));
    broker.hear(gateway);

    assertNull(broker.pauses.heardOf(0));
    assertEquals(new Pause(1_001, ""), broker.pauses.heardOf(1));
  }

  @Test
  void shouldStayCompatibleWithEarlierReleases() throws Exception {
    assertEquals(List.of(), Extension.pauses(RequirementCodec.encode(GUARDS)));
    assertEquals(List.of(), Extension.pauses(gateway.record));

    gateway.pauses.announce(7, MINUTE);

    assertEquals(GUARDS, RequirementCodec.report(gateway.record));
    assertEquals(LinkReport.NONE, Extension.links(gateway.record));
  }

  @Test
  void shouldReadAnyPausesAndRefuseThemIfTheyAreCut() throws Exception {
    long firstSeed = Seeds.first();
    for (long seed = firstSeed; seed < firstSeed + 200; seed++) {
      var random = new SplittableRandom(seed);
      var sender = new Node("gateway/c", 0);
      int start = sender.record.length;
      long credential = random.nextLong();
      var pause = new Pause(random.nextLong(1, 86_400_000), "é".repeat(random.nextInt(200)));
      sender.pauses.announce(credential, pause);
      byte[] cut = Arrays.copyOf(sender.record, random.nextInt(start + 1, sender.record.length));

      broker.hear(sender);

      assertEquals(pause, broker.pauses.heardOf(credential), "seed " + seed);
      assertThrows(MalformedException.class, () -> Extension.pauses(cut), "seed " + seed);
    }
  }
}
