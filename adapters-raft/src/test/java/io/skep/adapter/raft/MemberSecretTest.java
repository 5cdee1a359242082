package io.skep.adapter.raft;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.skep.adapter.raft.proof.ProvingPolicy;
import io.skep.crypto.member.MemberSecrets;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.grpc.RaftServerProtocolServiceGrpc;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.apache.ratis.thirdparty.io.grpc.StatusRuntimeException;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyChannelBuilder;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class MemberSecretTest {
  private static final MemberSecrets SECRET =
      MemberSecrets.of(List.of("the secret of this cluster"), true);
  private static final MemberSecrets OTHER =
      MemberSecrets.of(List.of("the secret of another one"), true);

  @TempDir Path directory;
  private Cluster cluster;

  private void start(int brokers, MemberSecrets secrets) {
    cluster = new Cluster(directory, brokers, 1);
    cluster.secrets = secrets;
    IntStream.range(0, brokers).parallel().forEach(cluster::start);
  }

  @AfterEach
  void close() {
    cluster.close();
  }

  @Test
  void shouldReplicateAlsoToABrokerThatComesBack() {
    // given
    start(3, SECRET);
    cluster.commit("first");

    // when
    cluster.broker(2).stop();
    cluster.start(2);
    cluster.commit("later");

    // then
    var state = cluster.broker(2).replica().state;
    RecordingReplica.await("it on the broker that came back", () -> state.contains("later"));
  }

  @Test
  void shouldPassCallsToRatisForMembersOnly() {
    start(1, SECRET);
    assertEquals(Status.Code.UNAUTHENTICATED, askForAVote(MemberSecrets.NONE));
    assertEquals(Status.Code.UNAVAILABLE, askForAVote(OTHER));
    // Ratis has read it, and knows no such group.
    assertEquals(Status.Code.INTERNAL, askForAVote(SECRET));
  }

  @Test
  void shouldCallNoBrokerThatDoesNotProveItself() {
    start(1, MemberSecrets.NONE);
    assertEquals(Status.Code.UNAVAILABLE, askForAVote(SECRET));
    assertEquals(
        Status.Code.INTERNAL,
        askForAVote(MemberSecrets.of(List.of("a secret that is optional"), false)));
  }

  private Status.Code askForAVote(MemberSecrets secrets) {
    var channel =
        NettyChannelBuilder.forAddress("127.0.0.1", cluster.broker(0).api.port())
            .usePlaintext()
            .defaultLoadBalancingPolicy(ProvingPolicy.of(secrets))
            .build();
    try {
      var ratis =
          RaftServerProtocolServiceGrpc.newBlockingStub(channel)
              .withDeadlineAfter(30, TimeUnit.SECONDS);
      return assertThrows(
              StatusRuntimeException.class,
              () -> ratis.requestVote(RequestVoteRequestProto.getDefaultInstance()))
          .getStatus()
          .getCode();
    } finally {
      channel.shutdownNow();
    }
  }
}
