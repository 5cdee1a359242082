package io.skep.adapter.grpc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.Empty;
import com.google.protobuf.UnknownFieldSet;
import io.camunda.zeebe.gateway.protocol.GatewayGrpc;
import io.camunda.zeebe.gateway.protocol.GatewayOuterClass.CancelProcessInstanceRequest;
import io.camunda.zeebe.gateway.protocol.GatewayOuterClass.CompleteJobRequest;
import io.camunda.zeebe.gateway.protocol.GatewayOuterClass.TopologyRequest;
import io.grpc.CallOptions;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.MetadataUtils;
import io.skep.domain.access.caller.Caller;
import io.skep.domain.access.caller.Role;
import io.skep.domain.engine.admin.envelope.AttributedCommand;
import io.skep.port.in.Access;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class AccessControlTest {
  /// Accepts any caller that names a role. Answers asynchronously, like a password check.
  private static final Access ROLES =
      new Access() {
        @Override
        public boolean isOpen() {
          return false;
        }

        @Override
        public void identify(String authorization, Listener listener) {
          Thread.startVirtualThread(
              () -> {
                if (authorization == null) listener.unknown("Say who you are");
                else if (authorization.equals("away")) listener.undecided("Not now");
                else
                  listener.identified(
                      new Caller(
                          "ada", Set.of(Role.valueOf(authorization.split(" ", 2)[0])), List.of()));
              });
        }
      };

  private final FakeGateway gateway = new FakeGateway();
  private GatewayApiServer server;
  private ManagedChannel channel;

  @BeforeEach
  void start() {
    server =
        ServerFixture.server(
            ServerFixture.settings(
                0, Duration.ofSeconds(30), Duration.ofSeconds(1), ServerFixture.LIMITS),
            gateway,
            ROLES);
    server.start();
    channel = NettyChannelBuilder.forAddress("127.0.0.1", server.port()).usePlaintext().build();
  }

  @AfterEach
  void stop() {
    channel.shutdownNow();
    server.stop();
  }

  private GatewayGrpc.GatewayBlockingStub as(String authorization) {
    var headers = new Metadata();
    if (authorization != null)
      headers.put(
          Metadata.Key.of("authorization", Metadata.ASCII_STRING_MARSHALLER), authorization);
    return GatewayGrpc.newBlockingStub(channel)
        .withInterceptors(MetadataUtils.newAttachHeadersInterceptor(headers));
  }

  private static Status.Code refusal(Runnable call) {
    return assertThrows(StatusRuntimeException.class, call::run).getStatus().getCode();
  }

  @Test
  void shouldServeThoseWhoMay() {
    assertEquals(0, as("LOOK").topology(TopologyRequest.getDefaultInstance()).getBrokersCount());
  }

  @Test
  void shouldAcceptATokenAsLargeAsRestDoes() {
    var stub = as("LOOK " + "x".repeat(60_000));

    assertEquals(0, stub.topology(TopologyRequest.getDefaultInstance()).getBrokersCount());
  }

  @Test
  void shouldKeepTheDeadlineOfTheirCalls() throws Exception {
    // when
    as("WORK")
        .withDeadlineAfter(60, TimeUnit.SECONDS)
        .completeJob(CompleteJobRequest.getDefaultInstance());

    // then
    long patienceMs = gateway.sent.take().patienceMs();
    assertTrue(patienceMs <= 59_500, () -> "waits " + patienceMs + " ms");
  }

  @Test
  void shouldGuardTheCallsThatTheGeneratedCodeLacks() {
    var priority = UnknownFieldSet.newBuilder().mergeVarintField(2, 1).build();
    Empty request = Empty.newBuilder().setUnknownFields(priority).build();
    for (var method : LaterCalls.ALL) {
      Consumer<String> call =
          role ->
              ClientCalls.blockingUnaryCall(
                  as(role).getChannel(), method, CallOptions.DEFAULT, request);
      assertEquals(Status.Code.UNAUTHENTICATED, refusal(() -> call.accept(null)));
      assertEquals(Status.Code.PERMISSION_DENIED, refusal(() -> call.accept("LOOK")));
      call.accept("OPERATE");
      assertInstanceOf(AttributedCommand.class, gateway.nextCommand());
    }
  }

  @Test
  void shouldRefuseThoseWhoMayNot() {
    var cancel = CancelProcessInstanceRequest.getDefaultInstance();
    assertEquals(
        Status.Code.PERMISSION_DENIED, refusal(() -> as("WORK").cancelProcessInstance(cancel)));
    assertEquals(
        Status.Code.UNAUTHENTICATED, refusal(() -> as(null).cancelProcessInstance(cancel)));
    assertEquals(Status.Code.UNAVAILABLE, refusal(() -> as("away").cancelProcessInstance(cancel)));
  }
}
