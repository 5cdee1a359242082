package io.skep.adapter.raft.ratis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.thirdparty.io.grpc.Server;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyServerBuilder;
import org.junit.jupiter.api.Test;

class DeltaChannelTest {
  private final NettyServerBuilder follower =
      NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0));

  @Test
  void shouldAskForAnotherAttemptIfThePartitionIsClosed() {
    follower.addService(DeltaService.definition(new SnapshotChecks()));

    var failure = assertThrows(InterruptedIOException.class, this::call);

    assertEquals("ABORTED: the partition is closed", failure.getMessage());
  }

  private void call() throws IOException {
    Server server = follower.build().start();
    var envelope = InstallSnapshotRequestProto.getDefaultInstance();
    try (var channel = new DeltaChannel("127.0.0.1:" + server.getPort(), null, envelope, _ -> 0)) {
      channel.send(ByteBuffer.allocate(16)).await();
    } finally {
      server.shutdownNow();
    }
  }
}
