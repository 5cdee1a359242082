package io.skep.adapter.grpc;

import static org.junit.jupiter.api.Assertions.assertThrows;

import io.camunda.zeebe.gateway.protocol.GatewayGrpc;
import io.camunda.zeebe.gateway.protocol.GatewayGrpc.GatewayBlockingStub;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.MetadataUtils;
import io.netty.channel.AdaptiveRecvByteBufAllocator;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.skep.port.in.Access;
import io.skep.port.in.DeploymentWarnings;
import io.skep.port.in.ResourceDeletions;
import java.time.Duration;
import org.junit.jupiter.api.function.Executable;

/// A server on a free port of the loopback interface, and a channel to it.
final class ServerFixture implements AutoCloseable {
  static final int MAX_MESSAGE_BYTES = 64 * 1024;
  private static final int WINDOW_BYTES = 65_535;
  static final String GATEWAY_VERSION = "8.6.0";
  static final CallLimits LIMITS = new CallLimits(1_000, 64 << 20);

  /// Shared, as in a process.
  static final EventLoopGroup LOOPS =
      new MultiThreadIoEventLoopGroup(
          1, new DefaultThreadFactory("event-loop", true), NioIoHandler.newFactory());

  final FakeGateway gateway = new FakeGateway();
  final GatewayApiServer server;
  final ManagedChannel channel;
  final GatewayBlockingStub stub;

  ServerFixture() {
    this(Duration.ofSeconds(30), Duration.ofSeconds(5));
  }

  ServerFixture(Duration minKeepAliveInterval, Duration stopGrace) {
    this(settings(0, minKeepAliveInterval, stopGrace, LIMITS), Access.OPEN);
  }

  /// With other limits.
  ServerFixture(CallLimits limits) {
    this(settings(0, Duration.ofSeconds(30), Duration.ofSeconds(5), limits), Access.OPEN);
  }

  /// With access control.
  ServerFixture(Access access) {
    this(settings(0, Duration.ofSeconds(30), Duration.ofSeconds(1), LIMITS), access);
  }

  private ServerFixture(GatewayApiSettings settings, Access access) {
    server = server(settings, gateway, access);
    server.start();
    channel =
        NettyChannelBuilder.forAddress("127.0.0.1", server.port())
            // Small, so that little is enough for a client not to take more.
            .flowControlWindow(WINDOW_BYTES)
            .usePlaintext()
            .build();
    stub = GatewayGrpc.newBlockingStub(channel);
  }

  /// A stub that sends this value as its `authorization` header.
  GatewayBlockingStub stubOf(String authorization) {
    var headers = new Metadata();
    headers.put(Metadata.Key.of("authorization", Metadata.ASCII_STRING_MARSHALLER), authorization);
    return stub.withInterceptors(MetadataUtils.newAttachHeadersInterceptor(headers));
  }

  static GatewayApiServer server(
      int port, Duration minKeepAliveInterval, Duration stopGrace, FakeGateway gateway) {
    return server(settings(port, minKeepAliveInterval, stopGrace, LIMITS), gateway);
  }

  static GatewayApiServer server(GatewayApiSettings settings, FakeGateway gateway) {
    return server(settings, gateway, Access.OPEN);
  }

  static GatewayApiServer server(GatewayApiSettings settings, FakeGateway gateway, Access access) {
    return new GatewayApiServer(
        settings,
        LOOPS,
        new AdaptiveRecvByteBufAllocator(),
        gateway,
        gateway,
        gateway,
        gateway,
        gateway,
        ResourceDeletions.UNCHECKED,
        DeploymentWarnings.NONE,
        gateway,
        access);
  }

  static GatewayApiSettings settings(
      int port, Duration minKeepAliveInterval, Duration stopGrace, CallLimits limits) {
    return new GatewayApiSettings(
        "127.0.0.1",
        port,
        MAX_MESSAGE_BYTES,
        minKeepAliveInterval,
        stopGrace,
        GATEWAY_VERSION,
        limits,
        null);
  }

  /// Waits until the server has written as much as flow control allows.
  static void awaitWrites() {
    LOOPS.submit(() -> {}).syncUninterruptibly();
  }

  /// What a call ends with that must not succeed.
  static StatusRuntimeException failure(Executable call) {
    return assertThrows(StatusRuntimeException.class, call);
  }

  @Override
  public void close() {
    channel.shutdownNow();
    server.stop();
  }
}
