package io.skep.adapter.grpc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.camunda.zeebe.gateway.protocol.GatewayGrpc;
import io.camunda.zeebe.gateway.protocol.GatewayOuterClass.TopologyRequest;
import io.grpc.ManagedChannel;
import io.grpc.netty.GrpcSslContexts;
import io.grpc.netty.NettyChannelBuilder;
import io.skep.crypto.tls.Credentials;
import io.skep.crypto.tls.Identity;
import io.skep.domain.Certificates;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import javax.net.ssl.SSLException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A gateway whose certificate is renewed while clients are connected.
@Tag("slow")
class RenewedCertificateTest {
  @TempDir Path directory;

  @Test
  void shouldShowTheNewOneToNewConnections() throws Exception {
    // given
    var first = Certificates.make(directory, "first");
    var second = Certificates.make(directory, "second");
    var files = new AtomicReference<>(identity(first));
    var credentials = new Credentials(files::get);
    var server =
        ServerFixture.server(
            new GatewayApiSettings(
                "127.0.0.1",
                0,
                ServerFixture.MAX_MESSAGE_BYTES,
                Duration.ofSeconds(30),
                Duration.ofSeconds(5),
                ServerFixture.GATEWAY_VERSION,
                ServerFixture.LIMITS,
                credentials),
            new FakeGateway());
    server.start();
    ManagedChannel before = trusting(first, server.port());
    ManagedChannel after = trusting(second, server.port());
    try {
      assertEquals(ServerFixture.GATEWAY_VERSION, ask(before));

      // when
      files.set(identity(second));
      assertTrue(credentials.renew());

      // then: the connection that there is stays
      assertEquals(ServerFixture.GATEWAY_VERSION, ask(after));
      assertEquals(ServerFixture.GATEWAY_VERSION, ask(before));
    } finally {
      before.shutdownNow();
      after.shutdownNow();
      server.stop();
    }
  }

  private static Identity identity(Certificates made) {
    return new Identity(made.key(), List.of(made.certificate()));
  }

  private static ManagedChannel trusting(Certificates made, int port) throws SSLException {
    return NettyChannelBuilder.forAddress("127.0.0.1", port)
        .sslContext(GrpcSslContexts.forClient().trustManager(made.certificate()).build())
        .build();
  }

  private static String ask(ManagedChannel channel) {
    return GatewayGrpc.newBlockingStub(channel)
        .topology(TopologyRequest.getDefaultInstance())
        .getGatewayVersion();
  }
}
