package io.skep.adapter.raft.ratis;

import io.skep.adapter.raft.membership.GossipLinks;
import io.skep.adapter.raft.settings.InternalTls;
import io.skep.crypto.tls.Credentials;
import io.skep.state.delta.DeltaLink;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.ByteBuffer;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.IntToLongFunction;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.thirdparty.com.google.protobuf.BytesValue;
import org.apache.ratis.thirdparty.com.google.protobuf.UnsafeByteOperations;
import org.apache.ratis.thirdparty.io.grpc.CallOptions;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannel;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyChannelBuilder;
import org.apache.ratis.thirdparty.io.grpc.stub.ClientCalls;
import org.jspecify.annotations.Nullable;

/// A connection to the [DeltaService] of a follower, for one transfer.
///
/// Calls have no deadline, because the follower may have to read its whole state. Keep-alive pings
/// detect a dead connection.
final class DeltaChannel implements DeltaLink, AutoCloseable {
  private final ManagedChannel channel;
  private final InstallSnapshotRequestProto envelope;
  private final IntToLongFunction reserve;

  /// @param target see [PeerNames]
  /// @param credentials for TLS, `null` without
  /// @param envelope a request of this transfer without a piece of a file
  /// @param reserve takes the bytes of a request, and returns the nanoseconds to wait
  DeltaChannel(
      String target,
      @Nullable Credentials credentials,
      InstallSnapshotRequestProto envelope,
      IntToLongFunction reserve) {
    this.envelope = envelope;
    this.reserve = reserve;
    var builder = NettyChannelBuilder.forTarget(target);
    if (credentials == null) builder.usePlaintext();
    else builder.sslContext(InternalTls.ofClient(credentials));
    channel =
        builder
            .disableRetry()
            .proxyDetector(_ -> null)
            .keepAliveTime(GossipLinks.KEEP_ALIVE_MS, TimeUnit.MILLISECONDS)
            .keepAliveTimeout(GossipLinks.KEEP_ALIVE_MS, TimeUnit.MILLISECONDS)
            .build();
  }

  @Override
  public Response send(ByteBuffer request) throws IOException {
    try {
      TimeUnit.NANOSECONDS.sleep(reserve.applyAsLong(request.remaining()));
    } catch (InterruptedException _) {
      throw cancelled();
    }
    var message = envelope.toBuilder();
    message
        .getSnapshotChunkBuilder()
        .addFileChunksBuilder()
        .setData(UnsafeByteOperations.unsafeWrap(request));
    Future<BytesValue> response =
        ClientCalls.futureUnaryCall(
            channel.newCall(DeltaService.CALL, CallOptions.DEFAULT), message.build());
    return () -> await(response);
  }

  private static byte[] await(Future<BytesValue> response) throws IOException {
    try {
      return response.get().getValue().toByteArray();
    } catch (InterruptedException _) {
      throw cancelled();
    } catch (ExecutionException e) {
      Status status = Status.fromThrowable(e);
      throw switch (status.getCode()) {
        case FAILED_PRECONDITION -> new IOException(status.getDescription(), e);
        default -> new InterruptedIOException(status.getCode() + ": " + status.getDescription());
      };
    }
  }

  private static InterruptedIOException cancelled() {
    Thread.currentThread().interrupt();
    return new InterruptedIOException("the transfer was canceled");
  }

  @Override
  public void close() {
    channel.shutdownNow();
  }
}
