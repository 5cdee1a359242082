package io.skep.adapter.grpc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.camunda.zeebe.gateway.protocol.GatewayGrpc;
import io.camunda.zeebe.gateway.protocol.GatewayOuterClass.StreamActivatedJobsRequest;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.netty.NettyChannelBuilder;
import io.netty.channel.AdaptiveRecvByteBufAllocator;
import io.skep.domain.access.caller.Caller;
import io.skep.domain.access.caller.Role;
import io.skep.port.in.Access;
import io.skep.port.in.DeploymentWarnings;
import io.skep.port.in.ResourceDeletions;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(30)
class StreamCallersTest {
  private final Semaphore looks = new Semaphore(0);
  private volatile Consumer<Access.Listener> verdict = listener -> listener.identified(ada("a"));
  private GatewayApiServer server;
  private ManagedChannel channel;
  private CompletableFuture<Status.Code> end;

  private static Caller ada(String tenant) {
    return new Caller("ada", Set.of(Role.WORK), List.of(tenant));
  }

  @BeforeEach
  void openStream() throws InterruptedException {
    var access =
        new Access() {
          @Override
          public boolean isOpen() {
            return false;
          }

          @Override
          public void identify(String authorization, Listener listener) {
            verdict.accept(listener);
            looks.release();
          }
        };
    var gateway = new FakeGateway();
    var settings =
        ServerFixture.settings(
            0, Duration.ofSeconds(30), Duration.ofSeconds(1), ServerFixture.LIMITS);
    server =
        new GatewayApiServer(
            settings,
            ServerFixture.LOOPS,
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
    server.start(Duration.ofMillis(20), Duration.ofSeconds(20));
    channel = NettyChannelBuilder.forAddress("127.0.0.1", server.port()).usePlaintext().build();
    var request = StreamActivatedJobsRequest.newBuilder().setType("pack").setTimeout(1_000).build();
    var jobs = GatewayGrpc.newBlockingStub(channel).streamActivatedJobs(request);
    end =
        CompletableFuture.supplyAsync(
            () -> ServerFixture.failure(jobs::hasNext).getStatus().getCode(),
            Thread::startVirtualThread);
    looks.acquire(3);
    assertFalse(end.isDone(), "a stream goes on while its caller stays the same");
  }

  @AfterEach
  void stop() {
    channel.shutdownNow();
    server.stop();
  }

  @Test
  void shouldEndAStreamWhoseCredentialsCountNoMore() throws Exception {
    verdict = listener -> listener.unknown("Expired");
    assertEquals(Status.Code.UNAUTHENTICATED, end.get());
  }

  @Test
  void shouldEndAStreamWhoseCallerHasOtherTenants() throws Exception {
    verdict = listener -> listener.identified(ada("b"));
    assertEquals(Status.Code.UNAUTHENTICATED, end.get());
  }

  @Test
  void shouldEndAStreamOnlyAfterSeveralRoundsWithoutAVerdict() throws Exception {
    // given
    var undecided = new Semaphore(0);

    // when
    verdict =
        listener -> {
          undecided.release();
          listener.undecided("The provider is away");
        };

    // then
    assertEquals(Status.Code.UNAVAILABLE, end.get());
    assertEquals(4, undecided.availablePermits());
  }
}
