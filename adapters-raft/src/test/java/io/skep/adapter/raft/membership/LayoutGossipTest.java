package io.skep.adapter.raft.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.cluster.Address;
import io.skep.domain.cluster.BrokerProfile;
import io.skep.domain.cluster.PartitionDistribution;
import io.skep.domain.cluster.PartitionRole;
import io.skep.domain.cluster.PartitionState;
import io.skep.domain.cluster.Routing;
import io.skep.domain.cluster.admission.DataClaim;
import io.skep.domain.cluster.gossip.Envelope;
import io.skep.domain.cluster.gossip.GossipMessage.News;
import io.skep.domain.cluster.gossip.Member;
import io.skep.domain.cluster.gossip.MemberStatus;
import io.skep.domain.cluster.layout.ChangePlan;
import io.skep.domain.cluster.layout.ChangeStep;
import io.skep.domain.cluster.layout.ChangeStep.Operation;
import io.skep.domain.cluster.layout.ClusterLayout;
import io.skep.domain.cluster.layout.LayoutProgress;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class LayoutGossipTest {
  private static final Address ADDRESS = new Address("host", 26502);

  /// The most in one message: the sender's record, that of a lost member, and a rumor.
  private static final int RECORDS = 3;

  @Test
  void shouldReadProgressWithAndWithoutTheVersionOfItsReason() throws Exception {
    var layout = ClusterLayout.first(1, PartitionDistribution.roundRobin(1, 1, 1));
    var progress = new LayoutProgress(4, "a leader", 5);
    byte[] profile =
        ProfileCodec.encode(
            new BrokerProfile(0, ADDRESS, "1.0.0", 1, 1, 1, List.of()),
            new DataClaim(new UUID(1, 1), true, Map.of()),
            new LayoutReport(layout, progress));
    byte[] ofEarlierRelease = Arrays.copyOf(profile, profile.length - Long.BYTES);

    assertEquals(progress, ProfileCodec.layout(profile).progress());
    assertEquals(
        new LayoutProgress(4, "a leader", 0), ProfileCodec.layout(ofEarlierRelease).progress());
  }

  @Test
  void shouldFitTheLargestLayoutIntoAFrame() throws Exception {
    // given a broker that holds all partitions
    int count = Routing.MAX_PARTITIONS;
    var first = ClusterLayout.first(3, PartitionDistribution.roundRobin(3, count, 3));
    var step = new ChangeStep(Operation.PARTITION_JOIN, count, 2, first.partition(1).members());
    ClusterLayout layout = first.begin(Collections.nCopies(14_000, step), 0);
    assertTrue(layout.toBytes().length >= ChangePlan.MAX_LAYOUT_BYTES);
    var states =
        IntStream.rangeClosed(1, count)
            .mapToObj(id -> new PartitionState(id, PartitionRole.FOLLOWER, 1, true))
            .toList();
    byte[] profile =
        ProfileCodec.encode(
            new BrokerProfile(0, ADDRESS, "1.0.0", 3, count, 3, states),
            new DataClaim(new UUID(1, 1), true, Map.of()),
            new LayoutReport(layout, LayoutProgress.NONE));
    var member = new Member("broker/0", ADDRESS, 1, MemberStatus.ALIVE, profile);
    List<Member> news = Collections.nCopies(RECORDS, member);

    // when
    byte[] frame = GossipCodec.encode(new Envelope("skep", "broker/0", ADDRESS, news, new News()));

    // then
    assertTrue(frame.length <= GossipCodec.MAX_BYTES, frame.length + " bytes");
    byte[] received = GossipCodec.decode(frame).news().getLast().profile();
    assertEquals(layout, ProfileCodec.layout(received).layout());
  }
}
